"""Recreating PVCs that were never bound, after a mistyped size or StorageClass is corrected."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Delete
from common.kube.objects import PersistentVolumeClaim
from common.workload.pvc import observe_pvc
from etcd_operator.analyze import analyze
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.calls import ConfirmNoVolume
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.preconditions import unmet_precondition
from etcd_operator.cluster.state import MemberVolume, decode_record
from etcd_operator.membership.observation import MemberPod, ObservedPvc, ObservedStatefulSet
from etcd_operator.workload.objects import pvc_spec
from tests.support.etcd.observations import applied, cluster, new, next_actions, non_apply_steps, spec

MISTYPED = {"storageClassName": "fats"}


def waiting(storage: dict[str, Any], **first: Any) -> Observation:
    """Three members with unbound PVCs, and a spec that now has this storage."""
    before = new(storage=first or MISTYPED)
    template = pvc_spec(before.spec.storage)
    made = ObservedStatefulSet(
        uid="sts",
        replicas=3,
        version=parse_version("3.6.16"),
        claim_spec=template,
        requested_claim_spec=template,
        resource_version="41",
    )
    numbers = range(3)
    return msgspec.structs.replace(
        before,
        spec=spec(storage=storage),
        stateful_set=made,
        record=decode_record(applied(before, "ConfigMap")["data"]),
        pods=tuple(MemberPod(name=f"db-{i}", ordinal=i, uid=f"p{i}", resource_version="5") for i in numbers),
        claims=tuple(
            ObservedPvc(
                name=f"data-db-{i}", pod=f"db-{i}", ordinal=i, uid=f"c{i}", resource_version="7", waits=True,
                requested=8 << 30,
            )
            for i in numbers
        ),
    )  # fmt: skip


def without_stateful_set(observed: Observation) -> Observation:
    return msgspec.structs.replace(observed, stateful_set=None)


@pytest.mark.parametrize(
    "corrected", [{"storageClassName": "fast"}, {}, {"size": "4Gi", "storageClassName": "fats"}, {"ephemeral": True}]
)
def test_stateful_set_is_deleted_first(corrected: dict[str, Any]) -> None:
    confirm, gone = (s.action for s in non_apply_steps(analyze(waiting(corrected))))
    assert confirm == ConfirmNoVolume("sts")
    assert isinstance(gone, Delete)
    assert (gone.kind, gone.uid, gone.resource_version, gone.propagation) == ("StatefulSet", "sts", "41", "Orphan")
    assert gone.successor is not None
    templates = gone.successor["spec"].get("volumeClaimTemplates") or []
    assert [t["spec"] for t in templates] == (
        [] if "ephemeral" in corrected else [pvc_spec(spec(storage=corrected).storage)]
    )


def test_unchanged_pods_and_pvcs_are_deleted_and_then_recreated() -> None:
    observed = without_stateful_set(waiting({"storageClassName": "fast"}))
    confirm, *gone = (s.action for s in non_apply_steps(analyze(observed)))
    assert confirm == ConfirmNoVolume("")
    assert [(d.kind, d.uid, d.resource_version) for d in gone if isinstance(d, Delete)] == [
        *(("Pod", f"p{i}", "5") for i in range(3)),
        *(("PersistentVolumeClaim", f"c{i}", "7") for i in range(3)),
    ]
    going = tuple(msgspec.structs.replace(c, terminating=True) for c in observed.claims)
    ending = msgspec.structs.replace(observed, pods=(), claims=going)
    assert analyze(ending).steps == ()
    assert analyze(ending).requeue_after
    made = applied(msgspec.structs.replace(ending, claims=()), "StatefulSet")
    assert made["spec"]["volumeClaimTemplates"][0]["spec"]["storageClassName"] == "fast"
    assert made["spec"]["replicas"] == 3


def test_pvc_changed_only_by_a_webhook_is_kept() -> None:
    assert next_actions(waiting(MISTYPED)) == []
    observed = waiting({"size": "8192Mi"}, size="8Gi")
    assert observed.stateful_set is not None
    changed = msgspec.structs.replace(observed.stateful_set, claim_spec={"storageClassName": "by-policy"})
    assert next_actions(msgspec.structs.replace(observed, stateful_set=changed)) == []


def test_bound_pvc_is_never_deleted() -> None:
    observed = waiting({"storageClassName": "fast"})
    assert observed.record is not None
    bound = (msgspec.structs.replace(observed.claims[0], waits=False), *observed.claims[1:])
    recorded = msgspec.structs.replace(observed.record, volumes={"db-0": MemberVolume(1, "another")})
    formed = msgspec.structs.replace(observed.record, existing=True)
    for came in ({"claims": bound}, {"record": recorded}, {"record": formed}, {"cluster_id": 7}):
        for now in (
            msgspec.structs.replace(observed, **came),
            msgspec.structs.replace(without_stateful_set(observed), **came),
        ):
            assert not [a for a in next_actions(now) if a.startswith("Delete")], came
            assert unmet_precondition(ConfirmNoVolume("sts" if now.stateful_set else ""), now)
    assert unmet_precondition(ConfirmNoVolume("sts"), observed) == ""
    assert unmet_precondition(ConfirmNoVolume(""), observed)
    assert next_actions(cluster("abc", storage={"size": "4Gi"})) == []


def test_stateful_set_is_recreated_if_volumes_were_bound_after_its_deletion() -> None:
    """Rejecting the smaller size first would leave the pods without a controller."""
    observed = without_stateful_set(waiting({"size": "4Gi"}, size="8Gi"))
    came = tuple(msgspec.structs.replace(c, waits=False, capacity=8 << 30) for c in observed.claims)
    assert applied(msgspec.structs.replace(observed, claims=came), "StatefulSet")["spec"]["replicas"] == 3


def test_unbound_pvcs_of_a_deleted_resource_are_not_an_earlier_cluster() -> None:
    """A resource that is recreated with another StorageClass must not wait for members that never existed."""
    observed = msgspec.structs.replace(new(), claims=waiting({}).claims)
    assert next_actions(observed)[1:] == [f"Delete PersistentVolumeClaim data-db-{i}" for i in range(3)]


@pytest.mark.parametrize(
    ("claim", "waits"),
    [
        ({"status": {"phase": "Pending"}}, True),
        ({"spec": {"volumeName": "pv-1"}, "status": {"phase": "Pending"}}, False),
        ({"spec": {"volumeName": "pv-1"}, "status": {"phase": "Lost"}}, False),
        ({"status": {"phase": "Bound", "capacity": {"storage": "8Gi"}}}, False),
        ({"spec": {"dataSource": {"kind": "VolumeSnapshot", "name": "s"}}, "status": {"phase": "Pending"}}, False),
        ({"spec": {"dataSourceRef": {"apiGroup": None, "name": "c"}}, "status": {"phase": "Pending"}}, False),
    ],
)
def test_pvc_shows_whether_it_ever_had_a_volume(claim: dict[str, Any], waits: bool) -> None:
    """A PVC cloned from a snapshot holds an earlier cluster, even while its StorageClass waits for a pod."""
    found = msgspec.convert({"metadata": {"name": "data-db-0"}, **claim}, PersistentVolumeClaim)
    assert observe_pvc(found).waits is waits
