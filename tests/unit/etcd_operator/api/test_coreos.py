"""Conversion of the legacy kinds to the hub, and of the status back to their formats."""

from __future__ import annotations

from typing import Any

import pytest

from common.control.plan import Reason, Refused, refused_plan
from common.control.reporting.status import build_status
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind
from etcd_operator.api import coreos_v1beta1, coreos_v1beta2
from etcd_operator.api.hub import Hub, hub_of
from etcd_operator.api.v1 import KIND, Storage
from etcd_operator.operator import OPERATOR


def resource(kind: Kind, **spec: Any) -> CustomResource:
    found = decode(kind, {"metadata": {"name": "db", "namespace": "default"}, "spec": spec})
    assert found.problem is None, found.problem
    return found


def hub(kind: Kind, **spec: Any) -> Hub:
    return hub_of(resource(kind, **spec))


def test_v1_is_the_hub() -> None:
    converted = hub(KIND, version="3.6.16")
    assert (converted.spec.size, converted.spec.storage, converted.not_acted_on) == (3, Storage(), ())


def test_v1beta2_keeps_data_in_an_empty_dir_unless_asked() -> None:
    assert hub(coreos_v1beta2.KIND, size=3).spec.storage.ephemeral
    claim = {"resources": {"requests": {"storage": "1Gi"}}}
    storage = hub(coreos_v1beta2.KIND, size=3, pod={"persistentVolumeClaimSpec": claim}).spec.storage
    assert not storage.ephemeral
    assert storage.claim_spec == claim


def test_the_pod_policy_becomes_a_pod_template() -> None:
    converted = hub(
        coreos_v1beta2.KIND,
        size=3,
        pod={
            "labels": {"team": "a"},
            "annotations": {"note": "b"},
            "nodeSelector": {"disk": "ssd"},
            "tolerations": [{"operator": "Exists"}],
            "etcdEnv": [{"name": "ETCD_LOG_LEVEL", "value": "warn"}],
            "securityContext": {"runAsUser": 1},
            "antiAffinity": True,
            "ClusterDomain": "cluster.local",
        },
    )
    template = converted.spec.pod_template
    assert template["metadata"] == {"labels": {"team": "a"}, "annotations": {"note": "b"}}
    spec = template["spec"]
    assert spec["nodeSelector"] == {"disk": "ssd"}
    assert spec["tolerations"] == [{"operator": "Exists"}]
    assert spec["containers"] == [{"name": "etcd", "env": [{"name": "ETCD_LOG_LEVEL", "value": "warn"}]}]
    assert spec["securityContext"] == {"runAsUser": 1, "runAsGroup": None}
    (term,) = spec["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
    assert term["labelSelector"] == {"matchLabels": {"etcd_cluster": "db"}}
    assert converted.spec.cluster_domain == "cluster.local"


@pytest.mark.parametrize(("given", "domain"), [("", None), (".cluster.local", "cluster.local"), ("a.b.", "a.b")])
def test_legacy_cluster_domain_formats_are_accepted(given: str, domain: str | None) -> None:
    """coreos/etcd-operator stored an empty domain in every resource that had a `pod`."""
    assert hub(coreos_v1beta2.KIND, size=3, pod={"ClusterDomain": given}).spec.cluster_domain == domain


def test_affinity_takes_precedence_over_anti_affinity() -> None:
    affinity = {"nodeAffinity": {"x": 1}}
    converted = hub(coreos_v1beta2.KIND, size=3, pod={"affinity": affinity, "antiAffinity": True})
    assert converted.spec.pod_template["spec"]["affinity"] == affinity
    assert converted.not_acted_on == ("spec.pod.antiAffinity (affinity takes precedence)",)


def test_self_hosted_is_rejected() -> None:
    with pytest.raises(Refused):
        hub(coreos_v1beta1.KIND, size=3, selfHosted={})


def test_malformed_v1beta1_secret_name_is_a_problem_with_its_path() -> None:
    spec = {"size": 3, "TLS": {"static": {"member": {"peerSecret": ["x"]}}}}
    problem = decode(coreos_v1beta1.KIND, {"metadata": {"name": "db"}, "spec": spec}).problem
    assert problem is not None
    assert problem.message.startswith("spec.TLS.static.member.peerSecret: ")


def test_legacy_kinds_disable_auto_compaction() -> None:
    assert hub(coreos_v1beta1.KIND, size=3).spec.etcd.auto_compaction_retention == "0"
    assert hub(KIND, version="3.6.16").spec.etcd.auto_compaction_retention == "1h"


STANDARD = {
    "phase": "Running",
    "size": 2,
    "readyMembers": 1,
    "members": [
        {"name": "db-0", "id": "1", "role": "Leader", "version": "3.5.35"},
        {"name": "db-1", "id": "2", "role": "Unreachable", "version": ""},
    ],
    "currentVersion": "3.5.35",
    "targetVersion": "",
    "clusterId": "7",
    "serviceName": "db-client",
    "clientPort": 2379,
    "selector": "app=etcd",
    "conditions": [
        {"type": "Available", "status": "True", "reason": "x", "message": "", "lastTransitionTime": "t"},
    ],
    "observedGeneration": 4,
}


def test_the_status_of_v1beta2() -> None:
    status = coreos_v1beta2.shape_status(STANDARD)
    assert status["members"] == {"ready": ["db-0"], "unready": ["db-1"]}
    assert (status["phase"], status["size"], status["controlPaused"]) == ("Running", 2, False)
    assert (status["serviceName"], status["clientPort"]) == ("db-client", 2379)
    assert (status["currentVersion"], status["targetVersion"], status["observedGeneration"]) == ("3.5.35", "", 4)
    assert status["conditions"][0]["lastUpdateTime"] == "t"


@pytest.mark.parametrize(("reason", "type_"), [("Resizing", "Scaling"), ("Replacing", "Recovering"), ("Settled", None)])
def test_progress_maps_to_v1beta2_condition_types(reason: str, type_: str | None) -> None:
    progressing = {
        "type": "Progressing", "status": "True", "reason": reason, "message": "m", "lastTransitionTime": "t",
    }  # fmt: skip
    status = coreos_v1beta2.shape_status({**STANDARD, "conditions": [progressing]})
    assert [c["type"] for c in status["conditions"]] == ["Progressing", *([type_] if type_ else [])]
    assert coreos_v1beta2.shape_status(status) == status


def test_the_status_of_v1beta1() -> None:
    status = coreos_v1beta1.shape_status(STANDARD)
    assert status["members"] == {"ready": ["db-0"], "unready": ["db-1"]}
    assert status["conditions"][0]["transitionTime"] == "t"
    assert "serviceName" not in status


@pytest.mark.parametrize("shape", [coreos_v1beta1.shape_status, coreos_v1beta2.shape_status])
def test_shaping_twice_changes_nothing(shape: Any) -> None:
    once = shape(STANDARD)
    assert shape(once) == once


@pytest.mark.parametrize("shape", [coreos_v1beta1.shape_status, coreos_v1beta2.shape_status])
def test_rejected_new_resource_is_failed_with_a_reason(shape: Any) -> None:
    refused = {
        "type": "Accepted",
        "status": "False",
        "reason": "x",
        "message": ("Fix the spec"),
        "lastTransitionTime": "t",
    }
    status = shape({"conditions": [refused], "observedGeneration": 1})
    assert (status["phase"], status["reason"]) == ("Failed", "Fix the spec")


def test_paused_maps_to_control_paused() -> None:
    assert coreos_v1beta2.shape_status({**STANDARD, "phase": "Paused"})["controlPaused"] is True


@pytest.mark.parametrize(("most", "kept"), [(5, 5), (0, None), (-1, None)])
def test_v1beta1_keeps_all_backups_unless_max_backups_is_positive(most: int, kept: int | None) -> None:
    """coreos/etcd-operator rejected a negative value. Used as a count, it would keep only the newest backup."""
    backup = {"storageType": "S3", "s3": {"s3Bucket": "snaps"}, "maxBackups": most}
    (schedule,) = hub(coreos_v1beta1.KIND, size=3, backup=backup).spec.snapshots
    assert schedule.retention.count == kept


def test_rejection_handles_conditions_written_by_coreos_operator() -> None:
    """Those conditions have no status or lastTransitionTime."""
    legacy_status = {"phase": "Running", "conditions": [{"type": "Ready", "reason": "", "transitionTime": "t"}]}
    manifest = {"metadata": {"name": "db", "namespace": "default"}, "spec": {"size": 3, "selfHosted": {}}}
    cluster = decode(coreos_v1beta1.KIND, {**manifest, "status": legacy_status})
    status = build_status(OPERATOR, cluster, refused_plan(Reason("SelfHostedNotSupported", "Remove it")), 1.8e9)
    assert status["reason"] == "Remove it"
    assert [c["type"] for c in status["conditions"]] == ["Accepted", "Ready", "Stalled"]
