"""What each operator does with the values of `restoreFrom`, and with the annotations that it has replaced."""

import copy

import pytest

from common.features.backups.lineage.model import Ancestry, Branch
from common.features.backups.recovery.restore_from import RestoreFields, read_request
from common.kube.objects import ObjectMeta
from tests.support.lineage.records import at, backup, branch, owner
from tests.unit.common.features.backups.recovery.test_rules import DIVERGED, result
from tests.unit.common.features.backups.recovery.test_search import DENIED, NEWEST, Scenario, arguments

SEED = {"destination": {"bucket": "archive", "prefix": "default/old"}}
SEEDED_BY_EARLIER_RELEASE = (branch("a", 2, "old", 1), backup("a", 3))


@pytest.fixture(params=["etcd", "es", "prometheus"])
def cluster(request, tmp_path):
    return Scenario(request.param, tmp_path, optional=True)


@pytest.fixture(params=["etcd", "es"])
def seeded(request, tmp_path):
    cluster = Scenario(request.param, tmp_path, optional=False)
    cluster.ask(SEED)
    return cluster


async def test_seed_is_restored_only_once_the_own_destinations_are_known_to_be_empty(seeded):
    await seeded.reconcile()
    assert not seeded.restore()
    await seeded.search_ends({})
    assert "default/old" in seeded.restore()
    assert not seeded.deleted_jobs()


async def test_seed_is_not_restored_while_an_own_destination_cannot_be_read(seeded):
    await seeded.search_ends(DENIED)
    assert not seeded.restore()
    assert seeded.plan.reasons[0].code == "BackupSearchFailed"


async def test_seed_shows_that_a_history_of_an_earlier_release_came_from_it(seeded):
    await seeded.search_ends(result(*SEEDED_BY_EARLIER_RELEASE))
    (job,) = seeded.searches()
    assert "--prefix=default/old" in arguments(job)
    assert not any(word.startswith("--take-over") for word in arguments(job))
    await seeded.search_ends(result(backup("old", 1)))
    assert "archive" not in seeded.restore() != ""
    assert f"starts from the backup of {at(3)}" in seeded.condition.message
    assert not seeded.deleted_jobs()


@pytest.mark.parametrize("answer", [{"optional": True}, SEED | {"id": "uid-of-db"}])
async def test_history_of_an_earlier_release_waits_for_a_choice_if_its_seed_is_gone(seeded, answer):
    await seeded.search_ends(result(*SEEDED_BY_EARLIER_RELEASE))
    await seeded.search_ends(DENIED)
    assert not seeded.restore()
    assert not seeded.starts_pods()
    assert seeded.plan.reasons[0].code == "BackupsDiverged"
    assert "AccessDenied" in seeded.condition.message
    seeded.report()
    seeded.ask(answer)
    await seeded.reconcile()
    assert seeded.restore()
    assert ("archive" in seeded.restore()) == ("id" in answer)


async def test_start_over_answers_diverged_backups(cluster):
    await cluster.search_ends(result(*DIVERGED))
    cluster.report()
    cluster.ask({"empty": "Once"})
    await cluster.reconcile()
    assert cluster.starts_pods()
    assert not cluster.restore()


@pytest.mark.parametrize("request_", [{"empty": "Once"}, {"empty": "Once", "id": "uid-of-lost"}])
async def test_start_over_that_may_have_been_done_waits_for_an_unreadable_destination(cluster, request_):
    cluster.ask(request_)
    await cluster.search_ends(DENIED)
    assert not cluster.starts_pods()


async def test_running_cluster_says_that_a_loss_would_start_it_empty(cluster):
    await cluster.has_started()
    await cluster.search_ends({}, {})
    cluster.report()
    cluster.ask({"empty": "Once", "id": "again"})
    await cluster.reconcile()
    assert [one.status for one in cluster.plan.conditions if one.type == "RestoreFromPending"] == ["True"]


async def choose_after_use(cluster, request_):
    """Two clusters have stored backups at the same time, and both histories began with the request."""
    digest = read_request(RestoreFields(request_), ObjectMeta(name="db")).digest
    started = (Branch(owner=owner(uid), ancestry=Ancestry(time=at(i), request=digest)) for i, uid in enumerate("ab"))
    cluster.ask(request_)
    await cluster.search_ends(result(*started, backup("a", 2), backup("b", 3), backup("a", 4), backup("b", 5)))
    assert "set branch: ID in" in cluster.plan.reasons[0].message
    cluster.report()
    cluster.ask(request_ | {"branch": "a"})
    await cluster.reconcile()
    assert cluster.restore()
    assert f"starts from the backup of {at(4)}" in cluster.condition.message


async def test_used_start_over_takes_a_branch(cluster):
    await choose_after_use(cluster, {"empty": "Once"})


async def test_used_source_takes_a_branch(seeded):
    await choose_after_use(seeded, {"key": "first"})


async def test_a_chosen_branch_never_leads_to_an_empty_start(cluster):
    cluster.ask({"optional": True, "branch": "a"})
    await cluster.search_ends({})
    assert not cluster.starts_pods()
    assert "names branch a, but there are no backups" in cluster.plan.reasons[0].message


REMOVED = [("skip-initial-restore", "uid-of-db", '"empty": "Once"'), ("recover-branch", "a", 'branch: "a"')]


@pytest.mark.parametrize(("name", "value", "remedy"), REMOVED)
async def test_removed_annotation_never_leads_to_other_data(cluster, name, value, remedy):
    cluster.annotate(name, value)
    await cluster.search_ends(NEWEST)
    assert not cluster.starts_pods()
    assert not cluster.restore()
    assert remedy in cluster.plan.reasons[0].message


@pytest.mark.parametrize(("name", "value", "remedy"), REMOVED)
async def test_removed_annotation_does_not_stop_a_running_cluster(cluster, name, value, remedy):
    await cluster.has_started()
    cluster.annotate(name, value)
    await cluster.search_ends(NEWEST)
    assert all(one["spec"]["replicas"] for one in cluster.applied("StatefulSet"))
    assert cluster.condition.status == "True"
    assert not any(remedy in reason.message for reason in cluster.plan.reasons)


def prefixes(cluster):
    return [word for job in cluster.searches() for word in arguments(job) if word.startswith("--prefix=")]


@pytest.mark.parametrize("application", ["etcd", "es", "prometheus"])
@pytest.mark.parametrize("folder", ["default", "namespaces/default/etcd"], ids=["default prefix", "that of a class"])
async def test_renamed_cluster_starts_from_its_predecessor_once_that_is_deleted(tmp_path, application, folder):
    cluster = Scenario(application, tmp_path, optional=False)
    schedule = cluster.objects["backups"]["spec"] if cluster.objects else cluster.cluster["spec"]["snapshots"][0]
    if folder != "default":
        schedule["destination"]["prefix"] = f"{folder}/db"
    cluster.objects["old"] = copy.deepcopy(cluster.cluster)
    cluster.objects["old"]["metadata"] |= {"name": "old", "uid": "a"}
    cluster.ask({"predecessor": "old"})
    await cluster.reconcile()
    assert prefixes(cluster) == [f"--prefix={folder}/db", f"--prefix={folder}/old"]
    await cluster.search_ends({}, result(backup("a", 1, prefix=f"{folder}/old")))
    assert "Waiting for the deletion of old" in cluster.plan.reasons[0].message
    assert not cluster.restore()
    del cluster.objects["old"]
    await cluster.search_ends(result(backup("a", 2, prefix=f"{folder}/old")))
    assert f"{folder}/old" in cluster.restore()
    assert f"starts from the backup of {at(2)}" in cluster.condition.message


async def test_mistyped_predecessor_does_not_start_empty(cluster):
    cluster.ask({"predecessor": "odl"})
    await cluster.search_ends({}, {}, {}, {})
    assert not cluster.starts_pods()
    assert "There are no backups of odl" in cluster.plan.reasons[0].message
