"""Whenever `triad report` is green, a loss and the same manifests bring back the data, and nothing else."""

from random import Random

import pytest

from tests.conformance.recoverable.applications import StrictCache, StrictElasticsearch, StrictEtcd, StrictPrometheus
from tests.conformance.recoverable.edits import EDITS, change_bucket, change_credentials, restore_named_source
from tests.conformance.recoverable.life import OPERATOR_NAMESPACE, open_life
from tests.conformance.test_objectives import with_the_replicated_application

__all__ = ["with_the_replicated_application"]
APPLICATIONS = {"etcd": StrictEtcd, "es": StrictElasticsearch, "prom": StrictPrometheus, "sdk": StrictCache}
QUICK_SEEDS = 3
"""Together they play every edit."""
SEEDS = [*range(QUICK_SEEDS), *(pytest.param(seed, marks=pytest.mark.rare) for seed in range(QUICK_SEEDS, 13))]


@pytest.fixture(autouse=True)
def operator_namespace(monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", OPERATOR_NAMESPACE)


def begin(life):
    """A cluster with a similar name has left its backups next to those of the database."""
    life.sync()
    life.git.class_name = life.random.choice(("", "", None))
    create(life, "db1")
    life.delete_cluster()
    create(life, "db")


def create(life, name):
    life.git.name = name
    life.sync()
    life.expect("The new cluster gets no backup", life.recovery_point)


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("application", APPLICATIONS)
def test_green_means_recoverable(application, seed, tmp_path):
    random = Random(f"{application} {seed}")
    edits = list(EDITS[seed::QUICK_SEEDS]) if seed < QUICK_SEEDS else random.choices(EDITS, k=5)
    random.shuffle(edits)
    with open_life(APPLICATIONS[application], tmp_path, random) as life:
        begin(life)
        for edit in edits:
            life.kubernetes.log(f"=== {edit.__name__}")
            edit(life)
            life.sync()
            assert life.lose_if_green(random.choice((0, 0, 20, 200))), f"It does not turn green: {life.conditions()}"


@pytest.mark.parametrize("application", ["etcd", "es", "sdk"])
def test_named_source_gives_way_to_the_history_that_it_began(application, tmp_path):
    """A Prometheus takes no source in `restoreFrom`."""
    with open_life(APPLICATIONS[application], tmp_path, Random(application)) as life:
        create(life, "db")
        for edit in (restore_named_source, change_bucket, change_credentials):
            life.kubernetes.log(f"=== {edit.__name__}")
            edit(life)
            life.sync()
            assert life.lose_if_green(200), f"It does not turn green: {life.conditions()}"
