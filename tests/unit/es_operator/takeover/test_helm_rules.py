"""The protection against the Helm release of a takeover's source, and the advice on removing it."""

import pytest
from msgspec.structs import replace

from common.helm.record import ReleaseObject, ReleaseRecord
from common.sdk import ObjectMeta
from es_operator.analyze import analyze
from es_operator.takeover.helm_observation import AddPodOwner, HelmObservation, RecreateReleaseObject, SharedObject
from tests.support.es.observations import asks_for, replaced
from tests.unit.es_operator.takeover.test_rules import COMMIT, NAME, RECORD, applied, restarted

NODES = ReleaseObject("StatefulSet", NAME)


def committed(listed=(NODES,), **helm):
    observed = restarted(COMMIT, record=replace(RECORD, committed=True))
    return replaced(observed, helm=HelmObservation(holders=(ReleaseRecord("search", listed),), **helm))


def advice(observed):
    return next(c.message for c in analyze(observed).conditions if c.type == "TakenOver")


@pytest.mark.parametrize("edit", [{}, {"paused": True}, {"hibernated": True}, {"version": "7.0.0"}])
def test_the_protection_comes_first_in_every_state(edit):
    observed = asks_for(committed(objects=(SharedObject("Secret", "keys"),), unowned_pods=("a",)), COMMIT | edit)
    first = [step.action for step in analyze(observed).steps[:2]]
    assert first == [RecreateReleaseObject("Secret", "keys"), AddPodOwner(("a",))]


def test_an_apply_cannot_create_a_service_with_another_address():
    assert f"Service/{NAME}" not in applied(committed(objects=(SharedObject("Service", NAME),)))
    existing = SharedObject("Service", NAME, ObjectMeta(name=NAME, uid="first"))
    assert applied(committed(objects=(existing,)))[f"Service/{NAME}"]["metadata"]["uid"] == "first"


@pytest.mark.parametrize("field", ["forbidden", "owned_claims", "unowned_pods"])
def test_removal_is_not_advised_before_it_is_safe(field):
    assert advice(committed(**{field: ("a",)})).startswith("Do not remove")


@pytest.mark.parametrize("listed", [(), (NODES, ReleaseObject("Deployment", "shop")), (replace(NODES, subchart="es"),)])
def test_no_uninstall_is_advised_for_what_may_be_an_application(listed):
    assert "helm uninstall" not in advice(committed(listed))


def test_removal_waits_for_the_drain_of_a_removed_node_set():
    observed = committed()
    workloads = (*observed.workloads, replace(observed.workloads[0], name="old"))
    assert "StatefulSet old is in no node set" in advice(replaced(observed, workloads=workloads))


def test_the_other_objects_of_the_subchart_are_named():
    listed = (replace(NODES, subchart="es"), ReleaseObject("Ingress", "logs", "es"), ReleaseObject("Ingress", "shop"))
    assert advice(committed(listed)).endswith("other objects: Ingress logs.")
