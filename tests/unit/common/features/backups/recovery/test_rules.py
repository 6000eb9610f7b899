"""What each operator reports when the destinations have the backups of several clusters."""

import msgspec
import pytest

from common.features.backups.programs.list_program import search_result
from common.features.backups.recovery.rules import report_search
from common.features.backups.recovery.search import BackupSearch, Location, SearchDriver, SearchJob
from common.sdk import Destination, JobSettings
from tests.support.lineage.records import at, backup, branch, holding
from tests.unit.common.features.backups.recovery.test_search import Scenario

DIVERGED = (backup("a", 1), branch("b", 2, "a", 1), backup("a", 3), backup("b", 4))


@pytest.fixture(params=["etcd", "es", "prometheus"])
def cluster(request, tmp_path):
    return Scenario(request.param, tmp_path, optional=True)


def result(*records):
    return msgspec.to_builtins(search_result(holding(*records), "ns/db"))


async def annotate(cluster, name, value):
    cluster.report()
    cluster.cluster["metadata"].setdefault("annotations", {})[f"triad.dev/{name}"] = value
    await cluster.reconcile()


async def ask(cluster, **choice):
    cluster.report()
    cluster.ask({"optional": True, **choice})
    await cluster.reconcile()


async def test_diverged_backups_wait_for_the_choice_of_a_branch(cluster):
    await cluster.search_ends(result(*DIVERGED))
    assert not cluster.starts_pods()
    assert not cluster.restore()
    assert cluster.plan.reasons[0].code == "BackupsDiverged"
    assert cluster.plan.metrics["earlier_backups_ignored"] == 1
    await ask(cluster, branch="a")
    assert cluster.restore()
    assert f"starts from the backup of {at(3)}" in cluster.condition.message


async def test_superseded_cluster_says_so_and_takes_no_writes(cluster):
    await cluster.search_ends(result(backup("a", 1), branch("b", 2, "a", 1, promoted=True, name="dr")))
    assert not cluster.starts_pods()
    assert not cluster.restore()
    assert [c.status for c in cluster.plan.conditions if c.type == "Superseded"] == ["True"]
    if cluster.cluster["kind"] == "EtcdCluster":  # only it has standbys
        await ask(cluster, ignorePromotion=at(2))
        assert cluster.restore()


async def test_unrelated_earlier_data_is_named_until_it_is_dismissed(cluster):
    await cluster.search_ends(result(backup("a", 1), backup("b", 2)))
    assert cluster.restore()
    assert cluster.condition.status == "True"
    assert "does not have the data in branch a" in cluster.condition.message
    await annotate(cluster, "ignore-earlier-backups", "true")
    assert cluster.condition.status == "False"


async def test_waiting_cluster_searches_again_and_keeps_its_reason(cluster):
    await cluster.search_ends(result(*DIVERGED), seconds_ago=1300)
    cluster.report()
    (name,) = cluster.deleted_jobs()
    del cluster.objects[name], cluster.objects[f"{name}-pod"]
    await cluster.reconcile()
    assert cluster.searches()
    assert cluster.condition.reason == "BackupsDiverged"


@pytest.mark.parametrize(
    ("records", "reason"),
    [
        ((backup("a", 1), backup("a", 2)), "NotStartedEmpty"),
        ((backup("a", 1), branch("b", 2, "a", 1), backup("b", 3)), "BackupsLeftOut"),
        ((backup("b", 0),), "BackupsLeftOut"),
        ((backup("b", 2, empty=True),), "NotStartedEmpty"),
    ],
    ids=["first use", "applied again after a loss", "the source is newer", "no data"],
)
def test_named_source_does_not_hide_the_backups_of_the_cluster_that_it_filled_before(records, reason):
    location = Location("daily", Destination(bucket="backups"), "ns/db", {}, {}, JobSettings())
    job = SearchJob(uid="job", ended=1, result=search_result(holding(*records), "ns/db"))
    search = BackupSearch(locations={"job": location}, jobs={"job": job}, ancestry=branch("c", 4, "a", 1).ancestry)
    (condition,) = report_search(search, SearchDriver(package="db", reference="db"), "data").conditions
    assert condition.reason == reason


async def test_data_that_is_left_out_stays_reported_if_the_search_job_is_deleted(cluster):
    await cluster.search_ends(result(backup("a", 1), backup("b", 2)))
    cluster.report()
    for name in [name for name in cluster.objects if "-search-" in name]:
        del cluster.objects[name]
    await cluster.reconcile()
    assert cluster.searches()
    assert cluster.condition.status == "True"
