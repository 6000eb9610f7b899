"""Entry points, read from real package metadata."""

import json

import pytest
import yaml

from tests.support.cli import ROOT, Triad
from tests.support.planning import resource

MODULE = "tests.support.sample_application"


@pytest.fixture
def plan(tmp_path):
    def run(entries, kind, spec, code=0):
        metadata = tmp_path / "sample-1.dist-info"
        metadata.mkdir(exist_ok=True)
        (metadata / "METADATA").write_text("Metadata-Version: 2.1\nName: sample\nVersion: 1\n")
        (metadata / "entry_points.txt").write_text("\n".join(["[triad.applications]", *entries]))
        manifest = yaml.safe_dump(resource(kind, "db", spec, "sample.triad.dev/v1"))
        triad = Triad("/dev/null", environment={"PYTHONPATH": f"{tmp_path}:{ROOT}"})
        return triad("plan", "--offline", "-f", "-", "-o", "json", stdin=manifest, code=code)

    return run


def test_a_registered_application_is_planned_and_validated(plan):
    entries = [f"cache = {MODULE}:CACHE", "tier = deploy.examples.tier_operator:OPERATOR"]
    (cache,) = json.loads(plan(entries, "CacheCluster", {"version": "1", "size": 2}).stdout)["resources"]
    assert (cache["action"], cache["added"]) == ("create", ["db-0", "db-1"])
    (tier,) = json.loads(plan(entries, "Tier", {"priority": 1}).stdout)["resources"]
    assert tier["action"] == "create"
    done = plan(entries, "Tier", {"prioritty": 1}, code=1)
    assert "priority" in done.stdout + done.stderr


def test_installed_entry_points_of_triad_are_not_duplicates_of_those_in_the_source_tree(plan):
    entries = [f"cache = {MODULE}:CACHE", "etcd = etcd_operator.cli:APPLICATION"]
    assert "Skipping" not in plan(entries, "CacheCluster", {"version": "1"}).stderr


def test_a_broken_entry_point_is_reported_and_disables_no_other(plan):
    entries = [
        f"cache = {MODULE}:CACHE",
        f"twice = {MODULE}:CACHE",
        "gone = missing:APP",
        f"wrong = {MODULE}:CACHE.kind",
    ]
    done = plan(entries, "CacheCluster", {"version": "1"})
    assert json.loads(done.stdout)["resources"][0]["action"] == "create"
    warnings = " ".join(done.stderr.split())
    for problem in ("No module named 'missing'", "already has the kind CacheCluster", "but got Kind"):
        assert problem in warnings
