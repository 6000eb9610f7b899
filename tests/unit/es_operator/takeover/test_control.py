"""Whatever else controls the nodes or owns their PVCs prevents the commit."""

import pytest

from es_operator.takeover.observation import Autoscaler, ConfirmTakeover, DeleteEckRecords, ReleaseClaims
from tests.support.es.observations import condition, next_calls
from tests.support.es.takeovers import NODES, owned_pvc, taking_over, with_source


def restarted(**source):
    return with_source(taking_over(*NODES), **source)


def test_a_reference_that_eck_added_again_is_removed_before_the_commit():
    assert next_calls(restarted(pvcs=(owned_pvc(),))) == [ReleaseClaims((("a", "owner"),))]


@pytest.mark.parametrize(
    ("source", "remedy"),
    [
        ({"eck_manages": True, "pvcs": (owned_pvc(),)}, "managed=false --overwrite"),
        ({"pvcs": (owned_pvc(name="another"),)}, "kubectl patch -n ns pvc a"),
        ({"pvcs": (owned_pvc("apps/v1", "StatefulSet", "old"),)}, "kubectl patch -n ns statefulset old"),
        ({"autoscalers": (Autoscaler("h", "c-es-all"),)}, "kubectl delete -n ns horizontalpodautoscaler/h"),
        ({"autoscalers": (Autoscaler("h", "c-es-all", "scaledobject/s"),)}, "kubectl delete -n ns scaledobject/s"),
    ],
)
def test_any_other_controller_stops_the_takeover(source, remedy):
    assert next_calls(restarted(**source)) == []
    assert remedy in condition(restarted(**source), "TakenOver").message


def test_the_operators_retention_policy_and_unrelated_autoscalers_are_no_obstacle():
    pvc = owned_pvc("apps/v1", "StatefulSet", "c-es-all", "uid-c-es-all")
    assert ConfirmTakeover() in next_calls(restarted(pvcs=(pvc,), autoscalers=(Autoscaler("h", "shop"),)))


def test_autoscalers_that_may_not_be_listed_are_reported_as_not_checked():
    assert ConfirmTakeover() in next_calls(restarted(autoscalers=None))
    assert "Autoscalers were not checked" in condition(restarted(autoscalers=None), "TakenOver").message


def test_ecks_records_in_the_cluster_are_deleted_only_by_a_confirmed_commit():
    assert next_calls(restarted()) == [ConfirmTakeover(), DeleteEckRecords()]
    assert DeleteEckRecords() not in next_calls(restarted(eck_manages=True))
