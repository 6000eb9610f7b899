"""Volumes that are to be larger, and a StatefulSet that is made anew without its pods."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Apply, Delete, Refused
from common.control.storage import GrowClaim
from common.kube.lookup import LookupForbidden
from common.workload.pvc_expansion import StorageClass
from etcd_operator.act.preconditions import is_done, unmet_precondition
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import Storage
from etcd_operator.api.versions import parse_version
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import ObservedPvc
from etcd_operator.observation.state import decode_record
from etcd_operator.observe.storage import allows_expansion
from etcd_operator.rules.validation import validate_storage_size
from tests.support.etcd.observations import applied, cluster, next_actions, non_apply_steps, reasons

GI = 1 << 30


def growing(asked: int, *sizes: tuple[int, int], expandable: bool | None = True, **rest: Any) -> Observation:
    """A cluster of which so many Gi are asked for; each claim's request and capacity in Gi."""
    observed = cluster("abc", storage={"size": f"{asked}Gi"}, **rest)
    claims = tuple(
        msgspec.structs.replace(c, requested=r * GI, capacity=has * GI, storage_class="fast")
        for c, (r, has) in zip(observed.claims, sizes, strict=True)
    )
    return msgspec.structs.replace(observed, claims=claims, expandable=expandable)


def template_of(observed: Observation, **fields: Any) -> Observation:
    """With these fields of its StatefulSet."""
    assert observed.stateful_set is not None
    return msgspec.structs.replace(observed, stateful_set=msgspec.structs.replace(observed.stateful_set, **fields))


GROWN = growing(16, (16, 16), (16, 16), (16, 16))


def test_claims_grow_one_after_the_other() -> None:
    (step,) = non_apply_steps(analyze(growing(16, (8, 8), (8, 8), (8, 8))))
    assert step.action == GrowClaim("data-db-0", "claim-a", "16Gi")
    assert next_actions(growing(16, (16, 16), (8, 8), (8, 8))) == ["GrowClaim"]
    waiting = growing(16, (16, 8), (8, 8), (8, 8))
    assert next_actions(waiting) == []
    assert reasons(waiting) == ["GrowingVolumes"]


def test_a_stateful_set_that_somebody_deleted_finds_its_volumes_again_whatever_is_wished_since() -> None:
    """It was told that emptyDirs cannot be had; in those its data would be taken for lost."""
    observed = cluster("abc", known=False, storage={"ephemeral": True})
    observed = msgspec.structs.replace(observed, stateful_set=None, pods=())
    assert applied(observed, "StatefulSet")["spec"]["volumeClaimTemplates"]
    assert reasons(observed) == ["WaitingForMembers"]


def test_what_the_claim_says_of_its_growing_is_told() -> None:
    observed = growing(16, (16, 8), (8, 8), (8, 8))
    said = tuple(msgspec.structs.replace(c, complaint="FileSystemResizePending wait") for c in observed.claims)
    (reason,) = analyze(msgspec.structs.replace(observed, claims=said)).reasons
    assert "data-db-0: FileSystemResizePending wait" in reason.message


def test_a_size_that_nobody_gives_is_corrected_by_an_edit() -> None:
    """The claim that asked for it may do so for ever: no other would ever have grown again."""
    mistyped = ((800, 8), (8, 8), (8, 8))
    assert reasons(growing(800, *mistyped)) == ["GrowingVolumes"]
    corrected = growing(16, *mistyped)
    (step,) = non_apply_steps(analyze(corrected))
    assert step.action == GrowClaim("data-db-1", "claim-b", "16Gi")
    assert unmet_precondition(step.action, corrected) == ""
    validate_storage_size(growing(8, (800, 8), (800, 8), (800, 8)))  # nothing shrinks: none has more
    with pytest.raises(Refused):
        validate_storage_size(growing(7, (800, 8), (800, 8), (800, 8)))


def test_a_full_volume_grows_while_no_quorum_answers() -> None:
    assert next_actions(growing(16, (8, 8), (8, 8), (8, 8), known=False, down="abc")) == ["GrowClaim"]


def test_growing_holds_up_no_healing() -> None:
    """It comes after: where the API server says no, what is left of the steps is not tried."""
    assert next_actions(growing(16, (8, 8), (8, 8), (8, 8), lost="b")) == ["RemoveMember db-1", "GrowClaim"]


def test_a_class_that_does_not_let_volumes_grow_is_told_and_nothing_is_tried() -> None:
    observed = growing(16, (8, 8), (8, 8), (8, 8), expandable=False)
    assert next_actions(observed) == []
    assert reasons(observed) == ["VolumesCannotGrow"]
    degraded = next(c for c in analyze(observed).conditions if c.type == "Degraded")
    assert "allowVolumeExpansion" in degraded.message


def test_a_claim_without_a_volume_is_not_asked_to_grow() -> None:
    assert next_actions(growing(16, (8, 0), (8, 8), (16, 16))) == ["GrowClaim"]
    assert next_actions(growing(16, (8, 0), (16, 16), (16, 16))) == []


def test_until_then_the_stateful_set_keeps_its_claim_template() -> None:
    claim = applied(GROWN, "StatefulSet")["spec"]["volumeClaimTemplates"][0]["spec"]
    assert claim["resources"]["requests"]["storage"] == "8Gi"


def test_when_all_claims_have_it_the_stateful_set_is_deleted_without_its_pods() -> None:
    (step,) = non_apply_steps(analyze(template_of(GROWN, resource_version="41")))
    assert isinstance(step.action, Delete)
    successor = step.action.successor
    assert step.action == Delete("apps/v1", "StatefulSet", "default", "db", "sts", "41", "Orphan", successor)
    assert successor is not None
    assert successor["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"] == "16Gi"
    assert successor["spec"]["replicas"] == 3
    assert next_actions(growing(16, (16, 16), (16, 16), (8, 8))) == ["GrowClaim"]


def test_it_is_not_deleted_twice_and_made_anew_when_it_has_gone() -> None:
    assert next_actions(template_of(GROWN, terminating=True)) == []
    assert reasons(template_of(GROWN, terminating=True)) == ["RenewingStatefulSet"]
    gone = msgspec.structs.replace(GROWN, stateful_set=None)
    made = applied(gone, "StatefulSet")["spec"]
    assert made["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"] == "16Gi"
    assert made["replicas"] == 3
    assert next_actions(gone) == []


def test_a_version_that_is_refused_is_not_let_in_by_a_stateful_set_that_has_gone() -> None:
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
def test_nothing_is_made_anew_while_anything_else_is_under_way(busy: dict[str, Any]) -> None:
    assert "Delete StatefulSet db" not in next_actions(growing(16, (16, 16), (16, 16), (16, 16), **busy))


def test_a_version_that_is_refused_does_not_keep_the_next_volumes_small_for_as_long() -> None:
    refused = growing(16, (16, 16), (16, 16), (16, 16), version="3.9.1")
    assert "UpgradeRefused" in reasons(refused)
    assert next_actions(refused) == ["Delete StatefulSet db"]
    written = decode_record(dict(applied(refused, "ConfigMap")["data"]))
    gone = msgspec.structs.replace(refused, stateful_set=None, record=written, members=())
    assert applied(gone, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["image"].endswith(":v3.6.16")


def test_what_another_release_set_otherwise_is_made_anew_and_not_applied_before() -> None:
    observed = template_of(cluster("abc", outdated="b"), service_name="db-peers", resource_version="7")
    plan = analyze(observed)
    assert [type(s.action).__name__ for s in non_apply_steps(plan)] == ["Delete"]
    assert not [s for s in plan.steps if isinstance(s.action, Apply) and s.action.object["kind"] == "StatefulSet"]
    assert next_actions(template_of(cluster("abc"), service_name="db", pod_management="Parallel")) == []
    assert next_actions(template_of(cluster("abc"), pod_management="OrderedReady")) == ["Delete StatefulSet db"]


def test_what_growing_rests_on_is_looked_at_again() -> None:
    call = GrowClaim("data-db-0", "claim-a", "16Gi")
    before = growing(16, (8, 8), (8, 8), (8, 8), known=False)
    assert not is_done(call, before)
    assert unmet_precondition(call, before) == ""
    assert is_done(call, GROWN)
    assert "data-db-1 has yet to show" in unmet_precondition(call, growing(16, (8, 8), (16, 8), (8, 8), known=False))
    assert unmet_precondition(call, growing(24, (16, 8), (8, 8), (8, 8), known=False)) == ""
    another = GrowClaim("data-db-0", "claim-that-was", "16Gi")
    assert not is_done(another, GROWN)
    assert "another one" in unmet_precondition(another, GROWN)


class Classes:
    """A Lookup that knows one StorageClass, or may not read any."""

    def __init__(self, found: StorageClass | None, *, allowed: bool = True) -> None:
        self.found, self.allowed, self.asked = found, allowed, 0

    async def get(self, resource: Any, namespace: str | None, name: str, type_: Any) -> Any:
        self.asked += 1
        if not self.allowed:
            raise LookupForbidden(name)
        return self.found


CLAIM = ObservedPvc(name="data-db-0", pod="db-0", ordinal=0, uid="u", requested=8 * GI, storage_class="fast")


def storage_class(*, grows: bool) -> StorageClass:
    decoded: StorageClass = msgspec.convert({"metadata": {"name": "fast"}, "allowVolumeExpansion": grows}, StorageClass)
    return decoded


@pytest.mark.parametrize(
    ("classes", "says"),
    [
        (Classes(storage_class(grows=True)), True),
        (Classes(storage_class(grows=False)), False),
        (Classes(None), False),
        (Classes(None, allowed=False), None),
    ],
)
async def test_the_class_is_asked_whether_its_volumes_grow(classes: Classes, says: bool | None) -> None:
    assert await allows_expansion([CLAIM], Storage(size="16Gi"), classes) is says


async def test_no_class_is_asked_while_all_volumes_are_large_enough() -> None:
    classes = Classes(storage_class(grows=True))
    assert await allows_expansion([CLAIM], Storage(size="8Gi"), classes) is None
    assert (
        await allows_expansion([CLAIM], Storage(claim_spec={"resources": {"requests": {"storage": "x"}}}), classes)
        is None
    )
    assert classes.asked == 0


def test_versions_of_members_stand_in_for_those_of_a_template_that_has_gone() -> None:
    gone = msgspec.structs.replace(cluster("abc", version="3.6.17"), stateful_set=None)
    assert all(m.version == parse_version("3.6.16") for m in gone.members)
    container = applied(gone, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]
    assert container["image"] == "quay.io/coreos/etcd:v3.6.17"
