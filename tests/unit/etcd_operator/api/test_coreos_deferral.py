"""A legacy cluster that 0.1.0 created keeps its pods until an edit restarts them anyway."""

import base64
import zlib
from typing import Any

import msgspec
import pytest

from etcd_operator.api import coreos_v1beta1, coreos_v1beta2
from etcd_operator.operator import OPERATOR
from tests.support.legacy_plans import Planned

V1BETA1 = coreos_v1beta1.KIND
V1BETA2 = coreos_v1beta2.KIND
CLUSTER = {"size": 3, "version": "3.5.21"}
RESPELLED = {**CLUSTER, "Repository": "example.com/etcd"}
EDIT = {"pod": {"labels": {"team": "a"}}}


def upgraded(spec: dict[str, Any], kind: Any = V1BETA2) -> Planned:
    """The first plan after the upgrade, for a spec of which 0.1.0 understood only CLUSTER."""
    return Planned(OPERATOR, kind, spec, *Planned(OPERATOR, kind, CLUSTER).released)


def image(planned: Planned) -> str:
    return planned.templates["db"]["spec"]["containers"][0]["image"]


@pytest.mark.parametrize(
    ("kind", "more"),
    [
        (V1BETA2, {"Repository": "example.com/etcd"}),
        (V1BETA2, {"Repository": 3}),
        (V1BETA2, {"Pod": {"nodeSelector": {"disk": "ssd"}}}),
        (V1BETA1, {"baseImage": "example.com/etcd"}),
        (V1BETA1, {"pod": {"automountServiceAccountToken": True}}),
    ],
)
def test_upgrade_changes_no_pod_and_names_the_field(kind: Any, more: dict[str, Any]):
    first = upgraded({**CLUSTER, **more}, kind)
    assert first.templates == Planned(OPERATOR, kind, CLUSTER).templates
    assert "next rollout" in first.ignored
    assert Planned(OPERATOR, kind, {**CLUSTER, **more}, *first.stateful_sets).stateful_sets == first.stateful_sets


def test_upgrade_keeps_the_merged_affinity_and_security_context():
    pod = {
        "affinity": {"nodeAffinity": {}},
        "antiAffinity": True,
        "securityContext": {"runAsUser": 0, "runAsNonRoot": False},
    }
    spec = upgraded({**CLUSTER, "pod": pod}).templates["db"]["spec"]
    assert "podAntiAffinity" in spec["affinity"]
    assert spec["securityContext"]["fsGroup"] == 65532


def test_pod_that_could_never_start_is_fixed_at_once():
    planned = upgraded({**CLUSTER, "pod": {"securityContext": {"runAsUser": 0}}})
    assert planned.templates["db"]["spec"]["securityContext"] == {"runAsUser": 0}


def test_scaling_applies_no_correction():
    first = upgraded(RESPELLED)
    assert Planned(OPERATOR, V1BETA2, {**RESPELLED, "size": 5}, *first.stateful_sets).templates == first.templates


def test_rollout_applies_the_corrections_for_good():
    edited = Planned(OPERATOR, V1BETA2, {**RESPELLED, **EDIT}, *upgraded(RESPELLED).stateful_sets)
    reverted = Planned(OPERATOR, V1BETA2, RESPELLED, *edited.stateful_sets)
    assert image(edited) == image(reverted) == "example.com/etcd:v3.5.21"
    assert edited.ignored == ""


def test_rejected_edit_applies_no_correction():
    first = upgraded(RESPELLED)
    accepted = base64.b64encode(zlib.compress(msgspec.json.encode(RESPELLED, order="sorted"))).decode()
    edit = {**RESPELLED, "pod": {"labels": {"app": "reserved"}}}
    planned = Planned(OPERATOR, V1BETA2, edit, *first.stateful_sets, status={"lastAcceptedSpec": accepted})
    assert planned.condition("Accepted")["reason"] == "ReservedLabel"
    assert planned.stateful_sets == first.stateful_sets


def test_new_cluster_is_not_mistaken_for_one_of_0_1_0():
    created = Planned(OPERATOR, V1BETA2, RESPELLED)
    assert image(Planned(OPERATOR, V1BETA2, RESPELLED, *created.stateful_sets)) == "example.com/etcd:v3.5.21"
