from unittest.mock import patch

import pytest

from common.control.plan import Refused
from common.features.classes.waves import observe
from tests.support.classed_clusters import CLASS_KEY, NEW, Caches, status


def test_a_change_of_one_cluster_reads_and_requeues_no_more_than_it_must():
    caches = Caches(*(f"db-{number:03}" for number in range(200)))
    caches.edit_class(NEW, rollout={"soak": "0"})
    caches.reconcile_class()
    caches.reconcile_class()
    caches.requeued.clear()
    with patch.object(observe, "read_health", wraps=observe.read_health) as read_health:
        caches.put("db-000")
        assert caches.reconcile_class().status["rollout"]["progress"] == "1/200"
    assert read_health.call_count == 1
    assert {key.name for key in caches.requeued} == {CLASS_KEY.name, "db-001"}


def test_a_cluster_that_names_no_class_any_more_is_not_counted():
    caches = Caches("a", "b")
    caches.put("a", className="", version=NEW)
    assert caches.reconcile_class().metrics["class_clusters"] == 1


@pytest.mark.parametrize(("reason", "admitted"), [("ClassInvalid", "a"), ("NamespaceNotSelected", "b")])
def test_only_an_obstacle_of_the_cluster_itself_defers_it(reason, admitted):
    caches = Caches("a", "b")
    caches.put("a", status("Available True QuorumAnswers", "Ready True Settled", f"ClassApplied False {reason}"))
    caches.edit_class(NEW)
    assert [entry["uid"] for entry in caches.reconcile_class().status["rollout"]["clusters"]] == [admitted]


def test_no_order_is_guessed_if_namespaces_cannot_be_read():
    caches = Caches("a")
    caches.edit_class(NEW, rollout={"waves": [{"name": "dev", "namespaceSelector": {"matchLabels": {"stage": "dev"}}}]})
    with pytest.raises(Refused, match="a namespace cannot be read"):
        caches.reconcile_class()
