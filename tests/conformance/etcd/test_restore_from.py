"""Every value of `restoreFrom` stays in Git while the cluster is lost again and again."""

from functools import partial
from unittest.mock import patch

import pytest

from common.control.reporting.one_shot import history_name
from common.features.backups.lineage.request import Request
from common.kube.resource import CONFIG_MAP
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at, condition_of
from etcd_operator.api import v1_restore
from tests.conformance.etcd.lineage import EtcdWithLineage
from tests.conformance.etcd.test_lineage import Sites, destination


@pytest.fixture
def lost(tmp_path):
    with open_scenario(partial(EtcdWithLineage, folder=tmp_path)) as scenario:
        sites = Sites(scenario)
        sites.apply("east")
        sites.live_and_get_lost()
        yield sites


def create(sites, site, request):
    sites.user.manifest["spec"].pop("restoreFrom", None)
    sites.apply(site, restore=request)


def start_reason(sites):
    return sites.condition("EarlierBackupsIgnored")["reason"]


def test_own_history_wins_over_a_seed_also_after_the_destination_has_changed(lost):
    seed = {"destination": destination("east")}
    create(lost, "west", seed)
    lost.serve_and_back_up()
    lost.apply("north", restore=seed)
    lost.live_and_get_lost()
    for key in [stored.key for stored in lost.adapter.jobs.storage.scan("east/")]:
        lost.adapter.jobs.storage.delete(key)
    for _ in range(2):
        lost.user.submit()
        lost.serve_and_back_up()
        assert start_reason(lost) == "NotStartedEmpty"
        assert "restoreFrom" not in str(lost.user.cluster["status"]["conditions"])
        lost.delete(volumes=True)


def test_new_request_for_an_earlier_state_is_honored_once(lost):
    key = list(lost.adapter.jobs.bucket)[-1]
    earlier = set(lost.adapter.acknowledged)
    lost.user.submit()
    lost.live_and_get_lost()
    later = lost.adapter.acknowledged - earlier
    lost.adapter.acknowledged = earlier
    create(lost, "east", {"key": key})
    lost.serve_and_back_up()
    assert later
    assert later.isdisjoint(lost.adapter.read())
    lost.delete(volumes=True)
    lost.user.submit()
    lost.serve()


@pytest.mark.parametrize("request_", [{"empty": "Once"}, {"destination": destination("west")}], ids=["empty", "seed"])
def test_running_cluster_says_that_a_loss_would_carry_out_a_later_request(lost, request_):
    lost.user.submit()
    lost.serve_and_back_up()
    create(lost, "east", request_)
    lost.expect_condition("RestoreFromPending")
    assert lost.scenario.oracle.check_data()
    create(lost, "east", {"optional": True})
    lost.expect(lambda: not lost.condition("RestoreFromPending"))


@pytest.mark.parametrize("empty", ["Once", "Always"])
def test_empty_start_never_brings_back_the_data_from_before(lost, empty):
    before = set(lost.adapter.acknowledged)
    for life in range(2):
        if life == 0 or empty == "Always":
            before |= lost.adapter.acknowledged
            lost.adapter.acknowledged = set()
        create(lost, "east", {"empty": empty})
        lost.serve_and_back_up()
        assert not lost.condition("RestoreFromPending")
        assert before.isdisjoint(lost.adapter.read())
        assert start_reason(lost) == ("NotStartedEmpty" if life and empty == "Once" else "StartedEmpty")
        lost.delete(volumes=True)


def test_history_follows_a_rename(lost):
    """The fake has only one name, so the backups in `east` stand for those of a cluster with that name."""
    for _ in range(2):
        create(lost, "db", {"predecessor": "east"})
        lost.serve_and_back_up()
        assert start_reason(lost) == "NotStartedEmpty"
        lost.delete(volumes=True)


def create_with_restore(sites, site, source, name="seed", annotations=None):
    """Apply a restore whose template is the cluster, in a namespace that has neither."""
    kind = v1_restore.KIND.resource
    schedule = {"name": "rare", "schedule": "0 0 1 7 *", "destination": destination(site)}
    template = sites.user.manifest["spec"] | {"snapshots": [schedule]}
    template.pop("restoreFrom", None)
    spec = {"clusterName": "db", "source": source, "template": template, "copyOf": ""}
    sites.api.create({"metadata": {"name": name, "annotations": annotations or {}}, "spec": spec}, kind)
    sites.expect(lambda: at(sites.api.require(kind, name), "status", "phase") == "Succeeded")
    sites.api.delete(kind, name)


def test_restore_with_a_template_is_a_seed_and_one_with_another_name_is_a_new_request(lost):
    seed = {"destination": destination("east")}
    seeded = set(lost.adapter.acknowledged)
    for _ in range(2):
        create_with_restore(lost, "west", seed)
        lost.live_and_get_lost()
    later = lost.adapter.acknowledged - seeded
    lost.adapter.acknowledged = seeded
    create_with_restore(lost, "west", seed, "again")
    lost.serve()
    assert later
    assert later.isdisjoint(lost.adapter.read())


def test_restore_from_git_recognizes_a_history_that_recorded_no_request(lost):
    """A restore in place records none, as no restore of release 0.4.0 did."""
    seed = {"destination": destination("east")}
    acknowledged = lost.adapter.acknowledged
    lost.adapter.acknowledged = set()
    lost.adapter.is_writing = False
    create(lost, "west", None)
    lost.expect_condition("Ready")
    lost.run(v1_restore.KIND, source=seed)
    lost.adapter.acknowledged = acknowledged
    lost.live_and_get_lost()
    create_with_restore(lost, "west", seed, annotations={"meta.helm.sh/release-name": "db"})
    lost.serve()


def test_restore_of_the_triad_command_waits_for_no_search(lost):
    lost.adapter.run_job = partial(without_search, lost.adapter.run_job)
    create_with_restore(lost, "west", {"destination": destination("east")}, "db-1a2b3c", {"triad.dev/run": "db-1a2b3c"})
    lost.serve()


def without_search(run_job, pod):
    assert "-search-" not in pod.name
    return run_job(pod)


@pytest.mark.parametrize("order", ["before the cluster", "hours later", "without restoreFrom"])
def test_restore_in_place_that_stayed_in_git_does_not_overwrite_the_recovered_data(lost, order):
    kind = v1_restore.KIND.resource
    source = {"key": list(lost.adapter.jobs.bucket)[-1]}
    restore = {"metadata": {"name": "january"}, "spec": {"clusterName": "db", "source": source}}

    def phase():
        return at(lost.api.require(kind, "january"), "status", "phase")

    def lose_namespace():
        lost.live_and_get_lost()
        lost.api.delete(CONFIG_MAP, history_name(v1_restore.KIND))

    earlier = set(lost.adapter.acknowledged)
    lost.adapter.is_writing = False
    lost.user.submit()
    lost.api.create(restore, kind)
    lost.expect(lambda: phase() == "Succeeded")
    lost.scenario.wait(30)
    lost.api.delete(kind, "january")
    lose_namespace()

    if order == "hours later":
        lost.user.submit()
        lost.scenario.wait(3700)
    lost.api.create(restore, kind)
    lost.scenario.wait(60)
    if order == "without restoreFrom":
        lost.apply("east", restore=None)
        lost.scenario.wait(300)
        assert lost.condition("Stalled")["reason"] == "EarlierBackupsExist"
    lost.apply("east")
    lost.scenario.wait(300)
    lost.recreate()
    lost.scenario.wait(300)
    assert earlier < lost.adapter.acknowledged <= set(lost.adapter.read())
    assert condition_of(lost.api.require(kind, "january"), "Succeeded")["reason"] == "AlreadyRestored"

    lost.adapter.is_writing = False
    lost.adapter.acknowledged = earlier
    lost.api.patch(kind, "january", {"metadata": {"annotations": {"triad.dev/run": "2"}}})
    lost.expect(lambda: phase() == "Succeeded")


def test_cluster_whose_restore_recorded_no_request_reports_another_source(lost):
    """Without the operator's record, it is like a cluster that release 0.4.0 has restored."""
    seed = {"destination": destination("east")}
    with patch.object(Request, "stamp", lambda self, ancestry, now: ancestry):
        create(lost, "west", seed)
        lost.serve()
    lost.recreate()
    lost.serve_and_back_up()
    assert not lost.condition("RestoreFromPending")
    lost.apply("west", restore={"destination": destination("north")})
    lost.expect_condition("RestoreFromPending")
    lost.apply("west", restore=seed)
    lost.expect(lambda: not lost.condition("RestoreFromPending"))
