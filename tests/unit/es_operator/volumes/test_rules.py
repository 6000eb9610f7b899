"""Volume expansion, and recreating a StatefulSet without restarting its pods."""

from __future__ import annotations

import json

import msgspec

from common.control.objects.storage import GrowClaim
from common.control.plan import Apply
from common.features.volumes.observation import StorageClasses
from es_operator.analyze import analyze
from es_operator.cluster.calls import EnableAllocation, LowerReplicas, RecreateStatefulSet, RetainClaimsWhenScaled
from es_operator.cluster.environment import Environment
from es_operator.cluster.observation import Observation
from es_operator.settings.observation import ALLOCATION_SETTING
from es_operator.workload.observation import Pvc
from tests.support.es.observations import (
    asks_for,
    emptying,
    health,
    next_calls,
    node_set,
    outdated,
    replaced,
    running,
    spec_of,
    with_cluster,
)

GI = 1 << 30


def sized(gigabytes: int, count: int = 3, when: str = "Delete") -> dict[str, object]:
    return spec_of(node_set(count=count, storage={"size": f"{gigabytes}Gi", "whenScaledDown": when}))


def growing(asked: int, *sizes: tuple[int, int], count: int = 3, when: str = "Delete") -> Observation:
    """Return a cluster whose 10Gi volumes are being expanded. `sizes` holds each PVC's request and capacity in Gi."""
    observed = asks_for(running(sized(10)), sized(asked, count, when))
    claims = tuple(
        Pvc(
            name=f"data-c-es-all-{i}", uid=f"claim-{i}", requested=size * GI, capacity=has * GI, storage_class="fast",
            group="c-es-all", node=f"c-es-all-{i}",
        )
        for i, (size, has) in enumerate(sizes)
    )  # fmt: skip
    return replaced(observed, claims=claims)


def grown(observed: Observation) -> list[str]:
    return [c.claim for c in next_calls(observed) if isinstance(c, GrowClaim)]


def renewed(observed: Observation) -> list[RecreateStatefulSet]:
    return [c for c in next_calls(observed) if isinstance(c, RecreateStatefulSet)]


def test_one_pvc_is_expanded_before_the_others() -> None:
    assert grown(growing(20, (10, 10), (10, 10), (10, 10))) == ["data-c-es-all-0"]
    first = growing(20, (20, 10), (10, 10), (10, 10))
    assert grown(first) == []
    assert "GrowingVolumes" in [r.code for r in analyze(first).reasons]
    assert grown(growing(20, (20, 20), (10, 10), (10, 10))) == ["data-c-es-all-1"]


def test_only_a_failed_expansion_is_degraded() -> None:
    """A requested expansion must not trigger alerts."""

    def degraded(observed: Observation) -> tuple[str, str]:
        (found,) = [c for c in analyze(observed).conditions if c.type == "Degraded"]
        return found.status, found.reason

    def with_complaint(type_: str, message: str) -> Observation:
        first, *others = growing(20, (20, 10), (10, 10), (10, 10)).claims
        claims = (
            msgspec.structs.replace(first, complaint=f"{type_} {message}", conditions=frozenset({type_})),
            *others,
        )
        return replaced(growing(20, (20, 10), (10, 10), (10, 10)), claims=claims)

    assert degraded(with_complaint("FileSystemResizePending", "Waiting for the pod")) == ("False", "AsExpected")
    assert degraded(with_complaint("Resizing", "Retrying after a ResizeError")) == ("False", "AsExpected")
    assert degraded(with_complaint("ControllerResizeError", "quota exceeded")) == ("True", "VolumesDoNotGrow")


def test_stuck_expansion_is_not_waited_for_once_the_size_is_reverted() -> None:
    assert analyze(growing(10, (20, 10), (10, 10), (10, 10))).reasons == ()


def test_volumes_are_expanded_while_the_cluster_is_red() -> None:
    """A full disk may be the reason."""
    assert grown(with_cluster(growing(20, (10, 10), (10, 10), (10, 10)), health=health("red")))


def test_rejected_expansion_blocks_nothing_else() -> None:
    """A quota may reject it on every reconcile, and the steps after a failed one are skipped."""
    nightly = {"name": "nightly", "schedule": "@daily", "destination": {"bucket": "backups"}}
    observed = with_cluster(growing(20, (10, 10), (10, 10), (10, 10)), settings={ALLOCATION_SETTING: "primaries"})
    observed = asks_for(observed, {**sized(20), "snapshots": [nightly]})
    last = [s.action.object["kind"] if isinstance(s.action, Apply) else s.action for s in analyze(observed).steps][-4:]
    assert last == [EnableAllocation(None), "CronJob", "Job", GrowClaim("data-c-es-all-0", "claim-0", "20Gi")]


def test_storage_class_without_expansion_is_reported() -> None:
    observed = growing(20, (10, 10), (10, 10), (10, 10))
    fixed = replaced(observed, environment=Environment(volume_classes=StorageClasses(fixed=frozenset({"fast"}))))
    assert grown(fixed) == []
    condition = next(c for c in analyze(fixed).conditions if c.type == "VolumesAsAsked")
    assert (condition.reason, "allowVolumeExpansion" in condition.message) == ("VolumesCannotGrow", True)


def test_stateful_set_is_recreated_once_all_pvcs_request_the_new_size() -> None:
    assert renewed(growing(20, (20, 20), (20, 20), (10, 10))) == []
    done = growing(20, (20, 20), (20, 20), (20, 20))
    (renew,) = renewed(done)
    assert (renew.name, renew.uid) == ("c-es-all", "uid-c-es-all")
    successor = json.loads(renew.successor)
    assert successor["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"] == "20Gi"
    assert successor["spec"]["replicas"] == 3
    going = replaced(done, workloads=tuple(msgspec.structs.replace(w, terminating=True) for w in done.workloads))
    applied = [s.action.object["kind"] for s in analyze(going).steps if isinstance(s.action, Apply)]
    assert renewed(going) == []
    assert "StatefulSet" not in applied, "it would be recreated with the old size"


def test_stateful_set_is_not_recreated_during_another_operation() -> None:
    done = growing(20, (20, 20), (20, 20), (20, 20))
    assert done.cluster is not None
    assert renewed(outdated(done)) == []
    assert renewed(with_cluster(done, nodes=done.cluster.nodes[:2])) == []
    assert renewed(growing(20, (20, 20), (20, 20), (20, 20), count=2)) == [], "a node is leaving"


def test_interrupted_recreation_keeps_all_nodes_whatever_the_spec_says() -> None:
    """Otherwise the controller would remove the nodes above the new count without a drain."""
    gone = replaced(growing(20, (20, 20), (20, 20), (20, 20), count=2), workloads=())
    sets = [s.action.object for s in analyze(gone).steps if isinstance(s.action, Apply)]
    (manifest,) = [s for s in sets if s["kind"] == "StatefulSet"]
    assert manifest["spec"]["replicas"] == 3
    assert manifest["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"] == "20Gi"
    assert not any(isinstance(c, LowerReplicas) for c in next_calls(gone))
    assert _replicas(replaced(gone, pods=gone.pods[:1])) == 3, "a PVC reveals a node whose pod has since exited"


def test_retained_volumes_do_not_bring_removed_nodes_back() -> None:
    kept = growing(20, (20, 20), (20, 20), (20, 20), count=2, when="Retain")
    assert _replicas(replaced(kept, workloads=(), pods=kept.pods[:2])) == 2
    assert _replicas(replaced(kept, workloads=(), pods=())) == 3, "no pod is left to show which nodes were removed"


def _replicas(observed: Observation) -> int:
    sets = [s.action.object for s in analyze(observed).steps if isinstance(s.action, Apply)]
    return next(int(s["spec"]["replicas"]) for s in sets if s["kind"] == "StatefulSet")


def test_volume_is_deleted_only_with_a_drained_node() -> None:
    """Kubernetes does not check what a volume holds, so `kubectl scale --replicas=0` would delete all data."""
    observed = running(sized(10, count=2))
    (live,) = observed.workloads
    lowered = replaced(observed, workloads=(msgspec.structs.replace(live, deletes_pvcs_when_scaled=True),))
    assert _kept(observed) == []
    assert _kept(lowered) == [RetainClaimsWhenScaled("c-es-all", "uid-c-es-all", "7", 2)]

    (other,) = running(spec_of(node_set("other", 2))).workloads
    unwanted = msgspec.structs.replace(other, deletes_pvcs_when_scaled=True)
    assert [c.workload for c in _kept(replaced(lowered, workloads=(live, unwanted)))] == ["c-es-other"]

    last = msgspec.structs.replace(observed.pods[0], name="c-es-all-2", ordinal=2)
    claim = Pvc(name="data-c-es-all-2", uid="c", group="c-es-all", node="c-es-all-2", of_pod=True)
    assert _kept(replaced(lowered, pods=(*observed.pods, last))) == []
    assert _kept(replaced(lowered, claims=(claim,))) == []


def test_removed_node_set_keeps_its_retention_policy() -> None:
    other = node_set("other", 1, roles=["data"])
    for goes in (True, False):
        observed = asks_for(running(spec_of(node_set(), other)), spec_of(node_set()))
        sets = tuple(msgspec.structs.replace(w, deletes_drained_pvcs=goes) for w in observed.workloads)
        observed = with_cluster(replaced(observed, workloads=sets), settings=emptying("c-es-other-0"))
        assert next_calls(observed) == [LowerReplicas("c-es-other", "uid-c-es-other", "7", 0, ("c-es-other-0",), goes)]


def _kept(observed: Observation) -> list[RetainClaimsWhenScaled]:
    return [c for c in next_calls(observed) if isinstance(c, RetainClaimsWhenScaled)]


def test_retained_pvcs_of_removed_nodes_are_left_alone() -> None:
    observed = growing(20, (20, 20), (20, 20), (20, 20))
    kept = msgspec.structs.replace(
        observed.claims[0], name="data-c-es-all-7", node="c-es-all-7", requested=10 * GI, capacity=10 * GI
    )
    assert grown(replaced(observed, claims=(*observed.claims, kept))) == []
    assert renewed(replaced(observed, claims=(*observed.claims, kept)))


def test_mistyped_storage_class_is_corrected_by_renaming_the_node_set() -> None:
    """A StatefulSet's class is immutable, so the status must explain why the edit has no effect."""

    def messages(before: dict[str, object], after: dict[str, object]) -> dict[str, str]:
        observed = asks_for(running(spec_of(before)), spec_of(after))
        return {c.reason: c.message for c in analyze(observed).conditions}

    def of(storage_class: str, name: str = "all") -> dict[str, object]:
        return node_set(name, storage={"storageClassName": storage_class})

    assert "StorageClassStays" not in messages(of("fats"), of("fats"))
    assert "use StorageClass fats" in messages(of("fats"), of("fast"))["StorageClassStays"]
    assert "the default StorageClass" in messages(node_set(), of("fast"))["StorageClassStays"]
    assert "StorageClassStays" not in messages(of("fats"), of("fast", name="other"))
