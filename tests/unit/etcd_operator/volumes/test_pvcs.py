"""Expanding PVCs, and recreating the StatefulSet while its pods keep running."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.objects.storage import GrowClaim
from common.control.plan import Apply, Delete
from common.features.volumes.observation import StorageClasses
from etcd_operator.analyze import analyze
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import decode_record
from tests.support.etcd.observations import applied, cluster, next_actions, non_apply_steps, reasons

GI = 1 << 30


def growing(asked: int, *sizes: tuple[int, int], expandable: bool = True, **rest: Any) -> Observation:
    """A cluster with this desired size, and each PVC's request and capacity, all in Gi."""
    observed = cluster("abc", storage={"size": f"{asked}Gi"}, **rest)
    claims = tuple(
        msgspec.structs.replace(c, requested=r * GI, capacity=has * GI, storage_class="fast")
        for c, (r, has) in zip(observed.claims, sizes, strict=True)
    )
    classes = StorageClasses(fixed=frozenset(() if expandable else ("fast",)))
    return msgspec.structs.replace(observed, claims=claims, storage_classes=classes)


def template_of(observed: Observation, **fields: Any) -> Observation:
    """Override fields of the cluster's StatefulSet."""
    assert observed.stateful_set is not None
    return msgspec.structs.replace(observed, stateful_set=msgspec.structs.replace(observed.stateful_set, **fields))


GROWN = growing(16, (16, 16), (16, 16), (16, 16))


def test_pvcs_are_expanded_one_at_a_time() -> None:
    (step,) = non_apply_steps(analyze(growing(16, (8, 8), (8, 8), (8, 8))))
    assert step.action == GrowClaim("data-db-0", "claim-a", "16Gi")
    assert next_actions(growing(16, (16, 16), (8, 8), (8, 8))) == ["GrowClaim"]
    waiting = growing(16, (16, 8), (8, 8), (8, 8))
    assert next_actions(waiting) == []
    assert reasons(waiting) == ["GrowingVolumes"]


def test_recreated_stateful_set_keeps_its_pvcs_whatever_the_spec_says() -> None:
    """A switch to emptyDirs is ignored. Applying it now would make the data appear lost."""
    observed = cluster("abc", known=False, storage={"ephemeral": True})
    observed = msgspec.structs.replace(observed, stateful_set=None, pods=())
    assert applied(observed, "StatefulSet")["spec"]["volumeClaimTemplates"]
    assert reasons(observed) == ["WaitingForMembers"]


def test_pvc_resize_condition_is_reported() -> None:
    observed = growing(16, (16, 8), (8, 8), (8, 8))
    pvcs = tuple(msgspec.structs.replace(c, complaint="FileSystemResizePending wait") for c in observed.claims)
    (reason,) = analyze(msgspec.structs.replace(observed, claims=pvcs)).reasons
    assert "data-db-0: FileSystemResizePending wait" in reason.message


def test_unsatisfiable_size_can_be_corrected() -> None:
    """Its PVC may stay pending forever, and must not block the expansion of the others."""
    mistyped = ((800, 8), (8, 8), (8, 8))
    assert reasons(growing(800, *mistyped)) == ["GrowingVolumes"]
    corrected = growing(16, *mistyped)
    (step,) = non_apply_steps(analyze(corrected))
    assert step.action == GrowClaim("data-db-1", "claim-b", "16Gi")
    fits, shrinks = (msgspec.structs.replace(growing(size, *[(800, 8)] * 3), shrinking_refused=True) for size in (8, 7))
    assert not analyze(fits).rejects_spec  # no capacity exceeds the new size, so nothing shrinks
    assert analyze(shrinks).reasons[0].code == "StorageShrinks"


def test_full_volume_is_expanded_without_quorum() -> None:
    assert next_actions(growing(16, (8, 8), (8, 8), (8, 8), known=False, down="abc")) == ["GrowClaim"]


def test_expansion_does_not_block_remediation() -> None:
    """Expansion comes last, because steps after a rejected one do not run."""
    assert next_actions(growing(16, (8, 8), (8, 8), (8, 8), lost="b")) == ["RemoveMember db-1", "GrowClaim"]


def test_storage_class_without_expansion_is_reported_and_not_tried() -> None:
    observed = growing(16, (8, 8), (8, 8), (8, 8), expandable=False)
    assert next_actions(observed) == []
    assert reasons(observed) == ["VolumesCannotGrow"]
    degraded = next(c for c in analyze(observed).conditions if c.type == "Degraded")
    assert "allowVolumeExpansion" in degraded.message


def test_unbound_pvc_is_not_expanded() -> None:
    assert next_actions(growing(16, (8, 0), (8, 8), (16, 16))) == ["GrowClaim"]
    assert next_actions(growing(16, (8, 0), (16, 16), (16, 16))) == []


def test_stateful_set_keeps_its_pvc_template_during_expansion() -> None:
    claim = applied(GROWN, "StatefulSet")["spec"]["volumeClaimTemplates"][0]["spec"]
    assert claim["resources"]["requests"]["storage"] == "8Gi"


def test_stateful_set_is_orphan_deleted_once_all_pvcs_are_expanded() -> None:
    (step,) = non_apply_steps(analyze(template_of(GROWN, resource_version="41")))
    assert isinstance(step.action, Delete)
    successor = step.action.successor
    assert step.action == Delete("apps/v1", "StatefulSet", "default", "db", "sts", "41", "Orphan", successor)
    assert successor is not None
    assert successor["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"] == "16Gi"
    assert successor["spec"]["replicas"] == 3
    assert next_actions(growing(16, (16, 16), (16, 16), (8, 8))) == ["GrowClaim"]


def test_stateful_set_is_deleted_once_and_then_recreated() -> None:
    assert next_actions(template_of(GROWN, terminating=True)) == []
    assert reasons(template_of(GROWN, terminating=True)) == ["RenewingStatefulSet"]
    gone = msgspec.structs.replace(GROWN, stateful_set=None)
    made = applied(gone, "StatefulSet")["spec"]
    assert made["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"] == "16Gi"
    assert made["replicas"] == 3
    assert next_actions(gone) == []


def test_recreating_the_stateful_set_does_not_apply_a_refused_version() -> None:
    gone = msgspec.structs.replace(cluster("abc", version="3.9.1"), stateful_set=None)
    container = applied(gone, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]
    assert container["image"] == "quay.io/coreos/etcd:v3.6.16"
    assert "UpgradeRefused" in reasons(gone)


@pytest.mark.parametrize(
    "busy",
    [
        {"outdated": "c"},
        {"unready": "c"},
        {"down": "c"},
        {"learner": "c"},
        {"version": "3.7.3", "made": "3.6.11"},
        {"known": False},
    ],
)
def test_stateful_set_is_not_recreated_during_another_operation(busy: dict[str, Any]) -> None:
    assert "Delete StatefulSet db" not in next_actions(growing(16, (16, 16), (16, 16), (16, 16), **busy))


def test_refused_version_does_not_block_updating_the_pvc_template() -> None:
    refused = growing(16, (16, 16), (16, 16), (16, 16), version="3.9.1")
    assert "UpgradeRefused" in reasons(refused)
    assert next_actions(refused) == ["Delete StatefulSet db"]
    written = decode_record(dict(applied(refused, "ConfigMap")["data"]))
    gone = msgspec.structs.replace(refused, stateful_set=None, record=written, members=())
    assert applied(gone, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["image"].endswith(":v3.6.16")


def test_stateful_set_with_other_immutable_fields_is_recreated_not_applied() -> None:
    observed = template_of(cluster("abc", outdated="b"), service_name="db-peers", resource_version="7")
    plan = analyze(observed)
    assert [type(s.action).__name__ for s in non_apply_steps(plan)] == ["Delete"]
    assert not [s for s in plan.steps if isinstance(s.action, Apply) and s.action.object["kind"] == "StatefulSet"]
    assert next_actions(template_of(cluster("abc"), service_name="db", pod_management="Parallel")) == []
    assert next_actions(template_of(cluster("abc"), pod_management="OrderedReady")) == ["Delete StatefulSet db"]


def test_member_versions_are_used_when_the_template_is_missing() -> None:
    gone = msgspec.structs.replace(cluster("abc", version="3.6.17"), stateful_set=None)
    assert all(m.version == parse_version("3.6.16") for m in gone.members)
    container = applied(gone, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]
    assert container["image"] == "quay.io/coreos/etcd:v3.6.17"
