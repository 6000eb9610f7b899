"""A first size or class that was mistyped: nothing was ever written, so all is asked for anew."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Delete
from common.kube.objects import PersistentVolumeClaim
from common.workload.pvc import observe_pvc
from etcd_operator.act.preconditions import unmet_precondition
from etcd_operator.analyze import analyze
from etcd_operator.api.versions import parse_version
from etcd_operator.objects.cluster import pvc_spec
from etcd_operator.observation.calls import ConfirmNoVolume
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import ObservedPod, ObservedPvc, ObservedStatefulSet
from etcd_operator.observation.state import MemberVolume, decode_record
from tests.support.etcd.observations import applied, cluster, new, next_actions, non_apply_steps, spec

MISTYPED = {"storageClassName": "fats"}


def waiting(storage: dict[str, Any], **first: Any) -> Observation:
    """Three members that wait for their first volumes, and a resource that asks for these by now."""
    before = new(storage=first or MISTYPED)
    template = pvc_spec(before.spec.storage)
    made = ObservedStatefulSet(
        uid="sts",
        replicas=3,
        version=parse_version("3.6.16"),
        claim_spec=template,
        asked=template,
        resource_version="41",
    )
    numbers = range(3)
    return msgspec.structs.replace(
        before,
        spec=spec(storage=storage),
        stateful_set=made,
        record=decode_record(applied(before, "ConfigMap")["data"]),
        pods=tuple(ObservedPod(name=f"db-{i}", ordinal=i, uid=f"p{i}", resource_version="5") for i in numbers),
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
    "mended", [{"storageClassName": "fast"}, {}, {"size": "4Gi", "storageClassName": "fats"}, {"ephemeral": True}]
)
def test_the_stateful_set_goes_first_which_would_make_the_claims_as_they_were(mended: dict[str, Any]) -> None:
    confirm, gone = (s.action for s in non_apply_steps(analyze(waiting(mended))))
    assert confirm == ConfirmNoVolume("sts")
    assert isinstance(gone, Delete)
    assert (gone.kind, gone.uid, gone.resource_version, gone.propagation) == ("StatefulSet", "sts", "41", "Orphan")
    assert gone.successor is not None
    templates = gone.successor["spec"].get("volumeClaimTemplates") or []
    assert [t["spec"] for t in templates] == ([] if "ephemeral" in mended else [pvc_spec(spec(storage=mended).storage)])


def test_then_pods_and_claims_go_each_only_as_it_was_seen_and_all_is_made_anew() -> None:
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


def test_what_is_as_it_was_asked_for_is_left_alone_whatever_a_webhook_made_of_it() -> None:
    assert next_actions(waiting(MISTYPED)) == []
    observed = waiting({"size": "8192Mi"}, size="8Gi")
    assert observed.stateful_set is not None
    changed = msgspec.structs.replace(observed.stateful_set, claim_spec={"storageClassName": "by-policy"})
    assert next_actions(msgspec.structs.replace(observed, stateful_set=changed)) == []


def test_no_volume_that_came_is_ever_given_up() -> None:
    observed = waiting({"storageClassName": "fast"})
    assert observed.record is not None
    bound = (msgspec.structs.replace(observed.claims[0], waits=False), *observed.claims[1:])
    held = msgspec.structs.replace(observed.record, volumes={"db-0": MemberVolume(1, "another")})
    formed = msgspec.structs.replace(observed.record, existing=True)
    for came in ({"claims": bound}, {"record": held}, {"record": formed}, {"cluster_id": 7}):
        for now in (
            msgspec.structs.replace(observed, **came),
            msgspec.structs.replace(without_stateful_set(observed), **came),
        ):
            assert not [a for a in next_actions(now) if a.startswith("Delete")], came
            assert unmet_precondition(ConfirmNoVolume("sts" if now.stateful_set else ""), now)
    assert unmet_precondition(ConfirmNoVolume("sts"), observed) == ""
    assert unmet_precondition(ConfirmNoVolume(""), observed)
    shrunk = analyze(cluster("abc", storage={"size": "4Gi"}))
    assert (shrunk.rejects_spec, shrunk.steps) == (True, ())
    assert "cannot be made smaller" in shrunk.reasons[0].message


def test_volumes_that_came_when_the_stateful_set_had_gone_get_it_back() -> None:
    """Refused before it was there again, a smaller size left the pods without anybody who makes them anew."""
    observed = without_stateful_set(waiting({"size": "4Gi"}, size="8Gi"))
    came = tuple(msgspec.structs.replace(c, waits=False, capacity=8 << 30) for c in observed.claims)
    assert applied(msgspec.structs.replace(observed, claims=came), "StatefulSet")["spec"]["replicas"] == 3


def test_claims_of_a_deleted_resource_that_never_had_volumes_are_no_earlier_cluster() -> None:
    """Whoever corrected a class by deleting the resource and making it anew waited for members that never were."""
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
def test_a_claim_tells_whether_it_ever_had_a_volume(claim: dict[str, Any], waits: bool) -> None:
    """One that is to be a copy of a snapshot brings an earlier cluster back, and many classes wait for its pod."""
    found = msgspec.convert({"metadata": {"name": "data-db-0"}, **claim}, PersistentVolumeClaim)
    assert observe_pvc(found).waits is waits
