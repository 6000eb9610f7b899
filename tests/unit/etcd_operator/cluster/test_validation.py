"""Rejected specs, warnings and the paused state."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.key import Key
from common.control.plan import Refused, SpecFinding
from etcd_operator.analyze import analyze
from etcd_operator.api import coreos_v1beta2
from etcd_operator.cluster.observation import Observation
from tests.support.etcd.observations import KEY, cluster, new, next_actions, non_apply_steps


def refusal(observed: Observation) -> str:
    with pytest.raises(Refused) as caught:
        analyze(observed)
    return caught.value.reason.code


@pytest.mark.parametrize(
    ("name", "code"), [("x" * 53, "NameTooLong"), ("3etcd", "NameNotUsable"), ("a.b", "NameNotUsable")]
)
def test_name_invalid_for_pods_and_services_is_rejected(name: str, code: str) -> None:
    assert refusal(msgspec.structs.replace(new(), key=Key(KEY.kind, "default", name))) == code


@pytest.mark.parametrize("version", ["3.0.17", "2.3.7", "4.0.0"])
def test_unsupported_version_is_rejected(version: str) -> None:
    assert refusal(new(version=version)) == "UnsupportedVersion"


def test_reserved_variable_is_rejected() -> None:
    env = [{"name": "ETCD_INITIAL_CLUSTER_STATE", "value": "new"}]
    assert refusal(new(podTemplate={"spec": {"containers": [{"name": "etcd", "env": env}]}})) == "ReservedVariable"


def test_smaller_volume_size_is_rejected_for_a_legacy_kind() -> None:
    legacy = KEY._replace(kind=coreos_v1beta2.KIND.key)
    plan = analyze(msgspec.structs.replace(cluster("abc", storage={"size": "4Gi"}), key=legacy))
    assert (plan.rejects_spec, plan.reasons[0].code, plan.steps) == (True, "StorageShrinks", ())
    observed = cluster("abc", lost="c")
    first, *others = observed.claims
    grown = msgspec.structs.replace(first, requested=4 * first.requested)
    assert next_actions(msgspec.structs.replace(observed, claims=(grown, *others))) == ["RemoveMember db-2"]


def test_missing_secret_is_rejected() -> None:
    missing = SpecFinding("SecretMissing", "Secret token does not exist", "spec.podTemplate.spec.volumes[0].secret")
    assert refusal(msgspec.structs.replace(new(), missing_secrets=(missing,))) == "SecretMissing"


def condition(observed: Observation, type_: str) -> Any:
    return next((c for c in analyze(observed).conditions if c.type == type_), None)


def test_even_size_is_a_risk() -> None:
    assert condition(new(size=4), "AtRisk").reason == "EvenSize"
    assert condition(new(size=3), "AtRisk") is None


def test_a_choice_in_the_spec_does_not_hide_a_risk_that_alerts() -> None:
    assert condition(new(size=4, version="3.5.1"), "AtRisk").reason == "DataAtRisk"


def test_untested_version_is_a_risk() -> None:
    assert condition(new(version="3.9.0"), "AtRisk").reason == "UnknownVersion"


def test_image_with_another_version_is_a_risk() -> None:
    runs = dict.fromkeys("abc", "3.6.8")
    assert condition(cluster(runs=runs, image="example.com/etcd:mine"), "AtRisk").reason == "VersionDiffers"
    assert condition(cluster(runs=runs, outdated="abc"), "AtRisk") is None
    assert condition(cluster(), "AtRisk") is None


def test_empty_dirs_are_a_risk() -> None:
    assert condition(new(storage={"ephemeral": True}), "AtRisk").reason == "EphemeralStorage"


def test_paused_cluster_is_unchanged_and_still_reports_status() -> None:
    observed = cluster("abc", lost="b", paused=True)
    plan = analyze(observed)
    assert plan.steps == ()
    assert plan.status["phase"] == "Paused"
    assert plan.status["readyMembers"] == 2


def test_status_lists_the_member_roles() -> None:
    observed = cluster("abc", down="c")
    status = analyze(observed).status
    assert [(m["name"], m["role"]) for m in status["members"]] == [
        ("db-0", "Leader"),
        ("db-1", "Follower"),
        ("db-2", "Unreachable"),
    ]
    assert (status["size"], status["readyMembers"], status["currentVersion"]) == (3, 2, "3.6.16")
    assert non_apply_steps(analyze(observed)) == []


@pytest.mark.parametrize("policy", [{"mode": "Schedule"}, {"mode": "Schedule", "schedule": "at noon"}])
def test_invalid_defragmentation_schedule_is_rejected(policy: dict[str, str]) -> None:
    assert refusal(new(maintenance={"defragmentation": policy})) == "InvalidSpec"
