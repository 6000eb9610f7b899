"""A namespace is lost while its class changes the bucket, so a new cluster does not get the revision that it had."""

from random import Random

import pytest

from common.testing.kubernetes.documents import condition_of, merged
from tests.conformance.recoverable.life import open_life
from tests.conformance.recoverable.test_recoverable import APPLICATIONS, create, operator_namespace
from tests.conformance.test_objectives import with_the_replicated_application

__all__ = ["operator_namespace", "with_the_replicated_application"]


@pytest.fixture(params=APPLICATIONS)
def life(request, tmp_path):
    with open_life(APPLICATIONS[request.param], tmp_path, Random(request.param)) as opened:
        opened.git.class_name = None
        opened.sync()
        create(opened, "db")
        yield opened


def change_bucket(life, **rollout):
    manifest_of = life.git._class
    life.git._class = lambda name: merged(manifest_of(name), {"spec": {"rollout": rollout}})
    life.git.class_schedules["gold"].bucket = "second"
    life.sync()
    life.wait(400)


def rollout_of(life):
    return life.api.get(life.adapter.application.cluster_class.resource, "gold")["status"]["rollout"]


def test_a_cluster_that_is_ahead_of_the_stable_revision_gets_its_newest_data(life):
    change_bucket(life, soak="30d")
    assert rollout_of(life)["stableRevision"] != rollout_of(life)["revision"]
    life.lose(life.recovery_point(), everything=False)


def test_a_cluster_that_was_left_behind_gets_its_data(life):
    change_bucket(life, skip=["default/db"])
    assert rollout_of(life)["stableRevision"] == rollout_of(life)["revision"]
    assert condition_of(life.adapter.user.cluster, "ClassApplied")["reason"] == "DestinationDiffers"
    life.is_writing = False
    life.wait(200)
    life.lose(life.kubernetes.now, everything=False)
