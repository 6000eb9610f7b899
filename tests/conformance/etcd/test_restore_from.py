"""Every value of `restoreFrom` stays in Git while the cluster is lost again and again."""

from functools import partial

import pytest

from common.testing.conformance.scenario import open_scenario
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
