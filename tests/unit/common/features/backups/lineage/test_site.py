"""Recovery tests in a second Kubernetes cluster, through the code that the Jobs run."""

import pytest
from msgspec.structs import replace

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage import site
from common.features.backups.lineage.decision import Action, Intent, decide
from common.features.backups.lineage.store import claim_prefix, hand_over_prefix, read_inventory
from common.features.backups.programs.list_program import search_result
from common.storage.failure import Failure
from common.text import timestamp
from tests.support.lineage.bucket import MemoryBucket
from tests.support.lineage.records import backup

PREFIX = "ns/db"


class Namesakes:
    """Clusters with one namespace, name and prefix. Each step takes an hour."""

    def __init__(self, ca_file):
        self.ca_file = ca_file
        self.bucket = MemoryBucket()
        self.hour = 0
        self.backups = []
        self.sites = {"production": "east"}
        self.ancestries = {}

    def enter(self, kubernetes):
        self.hour += 1
        self.ca_file.unlink(missing_ok=True)
        if kubernetes is not None:
            self.ca_file.write_text(f"CA of {kubernetes}")
        return backup("", 0).taken + self.hour * 3600

    def back_up(self, name, uid=None):
        now = self.enter(self.sites[name])
        owner = Owner(uid=uid or name, namespace="ns", name="db", cluster_id=f"data of {name}")
        claim_prefix(self.bucket, PREFIX, owner, ancestry=self.ancestries.get(name), now=now)
        self.backups.append(replace(backup(owner.uid, self.hour, cluster_id=owner.cluster_id), time=timestamp(now)))

    def search(self, name, kubernetes, choice=""):
        now = self.enter(kubernetes)
        found = search_result(read_inventory(self.bucket, PREFIX, self.backups), PREFIX).inventory
        hand_over_prefix(self.bucket, PREFIX, Owner(uid=name, namespace="ns", name="db"))
        return decide(Intent(chosen=choice), {"bucket": found}, timestamp(now))

    def recover(self, name, kubernetes, choice=""):
        """Return whose data the new cluster gets, after it has stored its first backup."""
        decision = self.search(name, kubernetes, choice)
        assert decision.action is Action.RESTORE, decision
        self.sites[name] = kubernetes
        self.ancestries[name] = decision.ancestry
        self.back_up(name)
        return decision.sources[0].newest.owner_uid

    def choices(self, kubernetes, choice=""):
        """Return the IDs that a waiting recovery offers, by the cluster."""
        decision = self.search("waiting", kubernetes, choice)
        assert decision.action is Action.WAIT, decision
        return {source.newest.owner_uid: source.choice for source in (decision.sources[0], *decision.left_out)}


@pytest.fixture
def clusters(tmp_path, monkeypatch):
    monkeypatch.setattr(site, "ROOT_CA_FILE", tmp_path / "ca.crt")
    clusters = Namesakes(site.ROOT_CA_FILE)
    clusters.back_up("production")
    return clusters


def test_recoveries_in_one_kubernetes_cluster_never_ask(clusters):
    assert clusters.recover("second", "east") == "production"
    assert clusters.recover("third", "east") == "second"


@pytest.mark.parametrize("kubernetes", ["east", "west", "north"])
@pytest.mark.parametrize("chosen", ["production", "test"])
def test_recovery_asks_if_the_newest_backups_may_be_of_a_test(clusters, kubernetes, chosen):
    clusters.recover("test", "west")
    choices = clusters.choices(kubernetes)
    assert set(choices) == {"production", "test"}
    assert clusters.recover("real", kubernetes, choices[chosen]) == chosen


@pytest.mark.parametrize("stays_in_git", [False, True])
@pytest.mark.parametrize(("chosen", "kubernetes"), [("production", "east"), ("moved", "west")])
def test_question_is_asked_once_and_its_answer_never_brings_back_old_data(clusters, chosen, kubernetes, stays_in_git):
    clusters.recover("moved", "west")
    choice = clusters.choices(kubernetes)[chosen]
    clusters.recover("real", kubernetes, choice)
    assert clusters.recover("next", kubernetes, choice if stays_in_git else "") == "real"


def outlive_production(clusters):
    clusters.recover("moved", "west")
    clusters.hour += 24
    clusters.back_up("moved")


def test_cluster_that_has_outlived_its_original_is_recovered_where_it_ran(clusters):
    outlive_production(clusters)
    assert clusters.recover("second", "west") == "moved"
    assert clusters.recover("third", "west") == "second"
    assert clusters.ancestries["third"].may_be_test


@pytest.mark.parametrize("kubernetes", ["east", "north"])
def test_recovery_of_a_long_test_does_not_vouch_for_it_elsewhere(clusters, kubernetes):
    outlive_production(clusters)
    clusters.recover("second", "west")
    assert set(clusters.choices(kubernetes)) == {"production", "second"}


def test_long_test_beside_its_running_original_is_no_move(clusters):
    outlive_production(clusters)
    clusters.back_up("production")
    assert set(clusters.choices("west")) == {"production", "moved"}


def test_choice_that_stays_in_git_does_not_vouch_for_a_later_test(clusters):
    clusters.recover("test", "west", "production")
    assert set(clusters.choices("east", "production")) == {"production", "test"}


def test_recovery_of_a_test_from_a_named_snapshot_is_a_test_too(clusters):
    clusters.recover("test", "west")
    clusters.ancestries["again"] = clusters.search("again", "west").ancestry
    clusters.sites["again"] = "west"
    clusters.back_up("again")
    assert set(clusters.choices("east")) == {"production", "again"}


def test_backups_without_a_site_may_be_from_anywhere(clusters):
    clusters.bucket.objects.clear()
    clusters.sites["production"] = None
    clusters.back_up("production")
    assert clusters.recover("second", "east") == "production"
    assert set(clusters.choices("east")) == {"production", "second"}


@pytest.mark.parametrize("uid", ["production", "recreated"])
def test_original_takes_its_prefix_back_for_good(clusters, uid):
    clusters.recover("test", "west")
    clusters.back_up("production", uid)
    with pytest.raises(Failure, match="PrefixTaken"):
        clusters.back_up("test")
    clusters.back_up("production", uid)


def test_running_test_does_not_block_the_real_recovery(clusters):
    clusters.recover("test", "west")
    decision = clusters.search("real", "east", clusters.choices("east")["production"])
    clusters.sites["real"] = "east"
    clusters.ancestries["real"] = decision.ancestry
    clusters.back_up("test")  # before the recovery has finished
    clusters.back_up("real")
    with pytest.raises(Failure, match="PrefixTaken"):
        clusters.back_up("test")
    clusters.back_up("real")


def test_cluster_that_has_moved_is_not_blocked_by_its_own_test(clusters):
    clusters.recover("moved", "west")
    clusters.recover("test", "north", "moved")
    clusters.back_up("moved")
    with pytest.raises(Failure, match="PrefixTaken"):
        clusters.back_up("test")
