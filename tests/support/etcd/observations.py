"""Observation builders: `cluster("abc", lost="b")` is three members, of which the second lost its volume."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from msgspec.structs import replace

from common.control.key import Key
from common.control.plan import Apply, Plan, Step
from common.kube.objects import ObjectMeta
from common.resources.decode import decode
from etcd_operator.analyze import analyze
from etcd_operator.api import v1
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.versions import Version, parse_version
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import ClusterRecord, MemberVolume
from etcd_operator.membership.observation import (
    ClusterProtocol,
    Member,
    MemberPod,
    ObservedPvc,
    ObservedStatefulSet,
    VolumeState,
)
from etcd_operator.tls.observation import TlsObservation, desired_tls_config
from tests.support.actions import action_name

KEY = Key(v1.KIND.key, "default", "db")
META = ObjectMeta(name="db", namespace="default", uid="uid-of-db")


def spec(**fields: Any) -> EtcdClusterSpec:
    """A v1 spec as a user would write it."""
    manifest = {
        "metadata": {"name": "db", "namespace": "default"},
        "spec": {"version": "3.6.16", "tls": {"mode": "Off"}, **fields},
    }
    resource = decode(v1.KIND, manifest)
    assert resource.problem is None, resource.problem
    desired: EtcdClusterSpec = resource.spec
    return desired


def new(**fields: Any) -> Observation:
    """A new resource that has no objects yet."""
    desired = spec(**fields)
    tls = TlsObservation(config=desired_tls_config(KEY.name, desired.tls))
    return Observation(key=KEY, resource=v1.KIND.resource, meta=META, spec=desired, tls=tls)


def accepting(observed: Observation, risks: str) -> Observation:
    meta = replace(observed.meta, annotations={"triad.dev/accept-risks": risks})
    return replace(observed, meta=meta)


def cluster(
    members: str = "abc", *, size: int | None = None, leader: str = "a", lost: str = "", down: str = "",
    learner: str = "", behind: str = "", unstarted: str = "", silent: str = "", outdated: str = "", unready: str = "",
    young: str = "", dirty: str = "", unlisted: str = "", version: str = "3.6.16", ephemeral: bool = False,
    known: bool = True, made: str = "3.6.16", runs: Mapping[str, str] | None = None, spoken: str = "", job: str = "",
    form: str = "", authenticates: bool = False, complaints: Mapping[str, str] | None = None,
    replicas: int | None = None, **fields: Any,
) -> Observation:  # fmt: skip
    """A running cluster. Each member is a letter: `a` is db-0.

    Members in `lost` lost their volumes, `down` do not respond, `silent` have not responded for a long time, `behind`
    lag in the raft log, `unstarted` have not joined, and `unlisted` are not yet in the recorded member list. `dirty`
    are pods without a member whose volume holds a removed member's data.

    `made` is the template's version, which every member runs unless `runs` overrides it. `spoken` is the cluster
    version, `form` the storage version and `job` the downgrade target. `complaints` are the kubelet's errors.
    """
    versions = {m: _version((runs or {}).get(m, made)) for m in members}
    agreed = _version(f"{spoken}.0").line if spoken else min(v.line for v in versions.values())
    protocol = ClusterProtocol(agreed, _version(f"{job}.0").line if job else None, authenticates)
    pods = replicas if replicas is not None else max(_ordinal(m) for m in members + dirty) + 1
    observed = [
        Member(
            id=_id(m),
            pod=_pod(m),
            ordinal=_ordinal(m),
            url=f"http://{_pod(m)}.db.default.svc:2380",
            learner=m in learner,
            started=m not in unstarted,
            alive=m not in down + lost + silent + unstarted,
            leader=m == leader,
            raft_index=10_000 - 5_000 * (m in behind),
            version=versions[m] if m not in down + lost + silent + unstarted else None,
            storage=_version(f"{form}.0") if form and versions[m].line >= (3, 6) else None,
            volume=VolumeState.GONE if m in lost else VolumeState.UNKNOWN if m in silent else VolumeState.THERE,
            pod_seconds=1.0 if m in young else 1000.0 if m in silent else 60.0,
        )
        for m in members
    ]
    letters = [chr(ord("a") + i) for i in range(pods)]
    volumes = {
        _pod(m): MemberVolume(
            _id(m) + (900 if m in dirty else 0), _volume(m, ephemeral) if m not in lost else "old", m not in learner
        )
        for m in members + dirty
        if m not in silent + unstarted
    }
    desired = {"storage": {"ephemeral": True}} if ephemeral else {}
    return Observation(
        key=KEY,
        resource=v1.KIND.resource,
        meta=META,
        spec=spec(size=size or len(members), version=version, **desired, **fields),
        stateful_set=ObservedStatefulSet(
            uid="sts",
            replicas=pods,
            version=parse_version(made),
            image=f"quay.io/coreos/etcd:v{made}",
            claim_spec=None
            if ephemeral
            else {"resources": {"requests": {"storage": "8Gi"}}, "accessModes": ["ReadWriteOnce"]},
        ),
        record=ClusterRecord(tuple((_listed(m, unlisted), m.url) for m in observed), True, 7, volumes),
        pods=tuple(
            MemberPod(
                name=_pod(m),
                ordinal=_ordinal(m),
                uid=f"pod-{m}",
                outdated=m in outdated,
                failure_reason=(complaints or {}).get(m, ""),
                found_no_data=m in lost,
                address=f"10.0.0.{_ordinal(m)}",
                ready=m not in unready + down + lost + silent + unstarted + dirty,
            )
            for m in letters
        ),
        claims=()
        if ephemeral
        else tuple(
            ObservedPvc(
                name=f"data-{_pod(m)}", pod=_pod(m), ordinal=_ordinal(m), uid=_volume(m, False), requested=8 << 30
            )
            for m in letters
        ),
        members=tuple(observed) if known else (),
        cluster_id=7 if known else 0,
        protocol=protocol if known else ClusterProtocol(),
    )


def terminating(observed: Observation, members: str) -> Observation:
    """The same cluster after the PVCs of these members were deleted."""
    pods = {_pod(m) for m in members}
    return replace(observed, claims=tuple(replace(c, terminating=c.pod in pods) for c in observed.claims))


def _version(text: str) -> Version:
    found = parse_version(text)
    assert found is not None, text
    return found


def _listed(member: Member, unlisted: str) -> str:
    joins = not member.started and chr(ord("a") + member.ordinal) not in unlisted
    return member.pod if joins else f"member-{member.id:x}"


def _ordinal(letter: str) -> int:
    return ord(letter) - ord("a")


def _id(letter: str) -> int:
    return 0x100 + _ordinal(letter)


def _pod(letter: str) -> str:
    return f"db-{_ordinal(letter)}"


def _volume(letter: str, ephemeral: bool) -> str:
    return f"pod-{letter}" if ephemeral else f"claim-{letter}"


def non_apply_steps(plan: Plan) -> list[Step]:
    """The steps that do not apply an object."""
    return [s for s in plan.steps if not isinstance(s.action, Apply)]


def next_actions(observed: Observation) -> list[str]:
    """The planned actions as text, such as `RemoveMember db-1` or `Delete Pod db-1`."""
    return [_describe(step) for step in non_apply_steps(analyze(observed))]


def _describe(step: Step) -> str:
    action: Any = step.action
    name = action_name(action)
    if name == "Delete":
        return f"Delete {action.kind} {action.name}"
    if name == "TurnLog":
        return f"{name} {action.until}"
    if hasattr(action, "minor"):
        return f"{name} {action.major}.{action.minor}"
    return f"{name} {getattr(action, 'pod', None) or getattr(action, 'to_pod', '')}".strip()


def reasons(observed: Observation) -> list[str]:
    """The reason codes of the plan."""
    return [r.code for r in analyze(observed).reasons]


def applied(observed: Observation, kind: str, names: Sequence[str] = ()) -> dict[str, Any]:
    """The manifest of a kind that analyze would apply."""
    found = [dict(s.action.object) for s in analyze(observed).steps if isinstance(s.action, Apply)]
    return next(m for m in found if m["kind"] == kind and (not names or m["metadata"]["name"] in names))
