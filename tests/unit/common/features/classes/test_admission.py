"""Which revision a cluster gets, according to the status of its class."""

import pytest

from common.features.classes.admission import admits
from tests.support.classed_clusters import NEW, OLD, REJECTED, Caches


def halt(caches):
    caches.edit_class(NEW)
    caches.reconcile_class()
    caches.put("a", REJECTED)
    assert caches.reconcile_class().metrics["class_rollout_halted"] == 1


def test_only_the_cluster_whose_turn_it_is_takes_an_edit():
    caches = Caches("a", "b")
    caches.edit_class(NEW)
    assert not admits(caches.cluster_class, caches.cluster("a"))
    caches.reconcile_class()
    assert [name for name in "ab" if admits(caches.cluster_class, caches.cluster(name))] == ["a"]
    caches.edit_class("3.7.2")
    assert not admits(caches.cluster_class, caches.cluster("a"))


@pytest.mark.parametrize("is_deleted", [False, True])
def test_a_new_cluster_gets_the_stable_revision_during_a_halt(is_deleted):
    caches = Caches("a")
    halt(caches)
    if is_deleted:
        caches.clusters.discard("shop", "a")
        caches.reconcile_class()
    assert caches.choice(caches.new_cluster("new")).record.defaults["version"] == OLD


def test_a_new_cluster_gets_the_edit_of_an_unused_class_at_once():
    caches = Caches()
    caches.edit_class(NEW)
    assert caches.choice(caches.new_cluster("new")).record.defaults["version"] == NEW


def test_a_new_cluster_waits_for_a_halted_class_that_has_lost_its_stable_revision():
    caches = Caches("a", "b")
    halt(caches)
    caches.cluster_class.status.clear()
    caches.reconcile_class()
    caches.reconcile_class()
    assert caches.choice(caches.new_cluster("new")).obstacle.code == "RolloutHalted"


def test_a_cluster_that_is_not_changed_takes_only_a_stable_revision():
    caches = Caches("a")
    caches.put("pinned", version=OLD)
    halt(caches)
    assert not admits(caches.cluster_class, caches.cluster("pinned"))
    caches.edit_class(NEW, rollout={"skip": ["shop/a"]})
    caches.reconcile_class()
    assert admits(caches.cluster_class, caches.cluster("pinned"))
