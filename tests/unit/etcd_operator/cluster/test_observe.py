"""Observing a cluster, and diagnosing its pods from the kubelet's status and etcd's log."""

from __future__ import annotations

from functools import partial
from typing import Any

import msgspec
import pytest

from common.control.operator import World
from common.control.plan import Plan
from common.features.volumes.observe import StorageClass
from common.kube.lookup import Lookup
from common.kube.objects import ObjectMeta, Pod, RawObject
from common.kube.resource import CONFIG_MAP, POD, PVC, SERVICE, STORAGE_CLASS, Resource
from common.resources.decode import decode
from common.workload.names import standard_labels
from etcd_operator.analyze import analyze
from etcd_operator.api import coreos_v1beta2, v1
from etcd_operator.client.members import ClusterReport
from etcd_operator.client.responses import MemberListEntry, MemberStatus
from etcd_operator.cluster.observe import _observe_members, observe, observe_live, pod_for_peer_url
from etcd_operator.cluster.state import ClusterRecord, MemberVolume, encode_record
from etcd_operator.operator import OPERATOR
from etcd_operator.watches import affected
from etcd_operator.workload.observe import observe_member_pod
from tests.support.etcd.observations import KEY, cluster, next_actions
from tests.support.etcd.resources import Cluster
from tests.support.kube.in_memory import api_with, client_of

NOW = "1970-01-01T00:00:00Z"


async def complaint(waiting: dict[str, Any], ended: dict[str, Any] | None = None, scheduled: str = NOW) -> str:
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0, offline=True)
    manifest = {"metadata": {"name": "db", "namespace": "default", "uid": "u"}, "spec": {"version": "3.6.16"}}
    container: dict[str, Any] = {"name": "etcd", "state": {"waiting": waiting}}
    if ended is not None:
        container["lastState"] = {"terminated": ended}
    pod = {
        "metadata": {
            "name": "db-0", "namespace": "default", "uid": "p",
            "labels": standard_labels("etcd-operator", "etcd", KEY.kind, "db"),
        },
        "status": {
            "phase": "Running", "containerStatuses": [container],
            "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": scheduled}],
        },
    }  # fmt: skip
    world.store(POD).put(msgspec.convert(pod, Pod))
    observed = await observe(KEY, decode(v1.KIND, manifest), world)
    return observed.pods[0].failure_reason


@pytest.mark.parametrize(("owner", "code"), [("uid-db", "RunByAnotherOperator"), ("another", "")])
async def test_a_cluster_that_coreos_runs_is_not_replaced_by_an_empty_one(owner: str, code: str) -> None:
    """Its pods are not in the caches, and the Services would switch to the new members at once."""
    there = Cluster()
    db = there.add(coreos_v1beta2.KIND, "db", {"size": 3, "version": "3.5.35"}, status={"phase": "Running"})
    reference = {"apiVersion": "v1", "kind": "EtcdCluster", "name": "db", "uid": owner, "controller": True}
    meta = {"name": "db-client", "namespace": "default", "labels": {"app": "etcd"}, "ownerReferences": [reference]}
    there.world.store(SERVICE).put(msgspec.convert({"metadata": meta}, RawObject))
    plan = await there.plan(db)
    assert (plan.refused, plan.reasons[0].code if plan.refused else "") == (bool(code), code)
    assert bool(plan.steps) is not plan.refused


async def test_stuck_terminating_pod_is_reported_with_advice() -> None:
    """Its node is dead, and a restore waits for it."""
    there = Cluster()
    there.add(v1.KIND, "db", {"version": "3.6.16"})
    for name, ends in (("db-0", "2026-11-25T09:45:00Z"), ("db-1", "2026-11-25T09:46:30Z")):
        metadata = {
            "name": name,
            "namespace": "default",
            "labels": standard_labels("etcd-operator", "etcd", KEY.kind, "db"),
        }
        pod = {"metadata": {**metadata, "deletionTimestamp": ends}, "spec": {"nodeName": "rack-7"}}
        there.world.store(POD).put(msgspec.convert(pod, Pod))
    resource = there.world.resource(KEY)
    assert resource is not None
    observed = await observe(KEY, resource, there.world)
    assert observed.pod_problems.startswith("; db-0: it is stuck in Terminating")
    assert (
        "kubectl taint nodes rack-7 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute" in observed.pod_problems
    )
    assert "db-1" not in observed.pod_problems
    assert [pod.overdue for pod in observed.pods] == [True, False]


@pytest.mark.parametrize(
    ("log", "words"),
    [
        (
            '{"level":"info","msg":"closed etcd server"}\n'
            '{"level":"fatal","ts":"2026-01-01T00:00:00Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed",'
            '"error":"detected disallowed custom content in v2store","stacktrace":"main.main"}\n',
            "CrashLoopBackOff: discovery failed: detected disallowed custom content in v2store",
        ),
        ("C | cluster cannot be downgraded\n", "CrashLoopBackOff: C | cluster cannot be downgraded"),
        (
            "panic: detected disallowed v2 WAL\n\ngoroutine 7 [running]:\nmain.main()\n\tmain.go:1 +0x5\n",
            "CrashLoopBackOff: panic: detected disallowed v2 WAL",
        ),
        ("main.main()\n\tmain.go:1 +0x5\n", "CrashLoopBackOff: it panicked; see its log"),
        ('{"no":"message"}', 'CrashLoopBackOff: {"no":"message"}'),
        ("", "CrashLoopBackOff: back-off 5m0s"),
    ],
)  # fmt: skip
async def test_termination_message_is_reduced_to_message_and_error(log: str, words: str) -> None:
    waiting = {"reason": "CrashLoopBackOff", "message": "back-off 5m0s"}
    assert await complaint(waiting, {"reason": "Error", "message": log}) == words


async def test_oom_kill_is_reported_instead_of_the_log() -> None:
    """The last log lines of a healthy member do not explain an OOM kill."""
    waiting = {"reason": "CrashLoopBackOff", "message": "back-off 5m0s"}
    ended = {"reason": "OOMKilled", "exitCode": 137, "message": '{"level":"info","msg":"compacted Raft logs"}\n'}
    assert (await complaint(waiting, ended)).startswith("CrashLoopBackOff: OOMKilled: it needs more memory")


async def test_pod_stuck_in_container_creating_is_reported_and_recreated() -> None:
    """It may be waiting for a missing ConfigMap. Without a reported problem, it would outlive a corrected template."""
    reported = await complaint({"reason": "ContainerCreating"}, scheduled="1969-12-31T23:55:00Z")
    assert "kubectl -n default describe pod db-0" in reported
    assert await complaint({"reason": "PodInitializing"}, scheduled="1969-12-31T00:00:00Z") == ""  # it restores
    first = cluster("abc", known=False, outdated="abc", complaints={"a": reported})
    first = msgspec.structs.replace(first, record=ClusterRecord(()))
    assert next_actions(first) == ["ConfirmClaimsStay", "Delete Pod db-0"]


def test_pods_that_are_never_created_are_reported() -> None:
    """A rejection by a quota or policy appears only in the StatefulSet's events."""
    observed = cluster("abcd", learner="d", unstarted="d")
    observed = msgspec.structs.replace(observed, pods=observed.pods[:3], now=1000.0, unsettled_since=900.0)
    (reason,) = analyze(observed).reasons
    assert "db-3 is missing: see kubectl -n default describe statefulset db" in reason.message
    for since in (0.0, 990.0):  # it restarts
        assert "is missing" not in str(analyze(msgspec.structs.replace(observed, unsettled_since=since)).reasons)


async def test_unsettled_since_comes_from_the_status() -> None:
    there = Cluster()
    reported = [
        {"type": "Available", "status": "True", "lastTransitionTime": "1970-01-01T00:00:10Z"},
        {"type": "Degraded", "status": "True", "lastTransitionTime": "1970-01-01T00:00:50Z"},
        {"type": "Progressing", "status": "False", "lastTransitionTime": "1970-01-01T00:00:20Z"},
    ]
    db = there.world.resource(there.add(v1.KIND, "db", {"version": "3.6.16"}, {"conditions": reported}))
    assert db is not None
    assert (await observe(KEY, db, there.world)).unsettled_since == 50


async def test_container_that_is_being_created_is_not_a_problem() -> None:
    assert await complaint({"reason": "ContainerCreating"}) == ""
    assert await complaint({"reason": "ImagePullBackOff", "message": "no tag"}) == "ImagePullBackOff: no tag"


@pytest.mark.parametrize(
    ("url", "pod"),
    [
        ("http://db-1.db.default.svc:2380", "db-1"),
        ("https://db-1.db.default.svc.cluster.local:2380", "db-1"),
        ("http://db-1.db.elsewhere.svc:2380", ""),
        ("http://db-1.example.com:2380", ""),
        ("http://other-1.db.default.svc:2380", ""),
        ("http://10.0.0.1:2380", ""),
    ],
)
def test_member_of_a_same_named_cluster_elsewhere_is_unmanaged(url: str, pod: str) -> None:
    """A migration adds such members. Mistaken for a managed member without a volume, it would be removed."""
    assert pod_for_peer_url(KEY, url) == pod


@pytest.mark.parametrize("cut_off", [False, True])
def test_follower_that_names_a_leader_but_cannot_reach_it_does_not_count_for_the_quorum(cut_off: bool) -> None:
    observed = cluster("abc")
    leader, follower, other = observed.members
    status = partial(MemberStatus, address="x", cluster_id=7, version="3.6.16", raft_index=1, learner=False)
    answers = {
        m.pod: status(member_id=m.id, leader_id=leader.id, cut_off=cut_off and m is follower) for m in observed.members
    }
    listed = tuple(MemberListEntry(m.id, (m.url,), False, True) for m in observed.members)
    members = _observe_members(observed, ClusterReport(listed=listed, answers=answers), {}, ())
    assert msgspec.structs.replace(observed, members=members).tolerates_restart_of(other) == (not cut_off)


def test_member_is_matched_to_its_pod_after_its_url_changed() -> None:
    """After `etcdctl member update`, mistaking it for an unmanaged member would delete its PVC as a leftover."""
    observed = cluster("a")
    (member,) = observed.members
    answer = MemberStatus(
        address="x", member_id=member.id, cluster_id=7, leader_id=member.id, version="3.6.16", raft_index=1,
        learner=False, revision=5,
    )  # fmt: skip
    listed = (MemberListEntry(member.id, ("http://10.0.0.9:2380",), False, True),)
    for reported in (ClusterReport(listed=listed, answers={"db-0": answer}), ClusterReport(listed=listed)):
        (found,) = _observe_members(observed, reported, {"db-0": 60.0}, ())
        assert found.pod == "db-0"
        assert next_actions(msgspec.structs.replace(observed, members=(found,))) == []


@pytest.mark.parametrize(("older", "younger"), [("db", "db-client"), ("db-client", "db")])
async def test_older_cluster_wins_a_service_name_conflict(older: str, younger: str) -> None:
    """The client Service of `db` has the name of the headless Service of `db-client`."""
    there = Cluster()
    for day, name in enumerate((older, younger), 1):
        made = {"name": name, "namespace": "default", "uid": name, "creationTimestamp": f"2026-11-0{day}T00:00:00Z"}
        there.world.custom[v1.KIND.key].put(decode(v1.KIND, {"metadata": made, "spec": {"version": "3.6.16"}}))
    assert not (await there.plan(KEY._replace(name=older))).refused
    plan = await there.plan(KEY._replace(name=younger))
    assert (plan.refused, plan.reasons[0].code) == (True, "NameTaken")
    service = RawObject(metadata=ObjectMeta(name="db-client", namespace="default"))
    assert KEY._replace(name=younger) in affected(SERVICE, service, None, there.world), "it may go on then"


async def test_live_observation_ignores_cached_lookups() -> None:
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0, offline=True)
    spec = {"storageClassName": "fast", "resources": {"requests": {"storage": "1Gi"}}}
    metadata = {
        "name": "data-db-0",
        "namespace": "default",
        "labels": {
            "triad.dev/kind": KEY.kind,
            "app.kubernetes.io/instance": KEY.name,
            "app.kubernetes.io/managed-by": OPERATOR.name,
        },
    }
    api = api_with((STORAGE_CLASS, {"metadata": {"name": "fast"}}), (PVC, {"metadata": metadata, "spec": spec}))
    server = client_of(api)
    world.lookup = Lookup(server)
    resource = decode(v1.KIND, {"metadata": {"name": "db", "namespace": "default", "uid": "u"},
                                "spec": {"version": "3.6.16", "storage": {"size": "2Gi"}}})  # fmt: skip
    assert await world.lookup.get(STORAGE_CLASS, None, "fast", StorageClass) is not None
    api.patch(STORAGE_CLASS, "fast", {"allowVolumeExpansion": True})
    assert (await observe_live(KEY, resource, world, server)).storage_classes.expandable


class TestRecreatedResource:
    """After `kubectl replace --force`, the previous resource's objects exist until they are garbage collected."""

    MADE = "2026-11-25T12:00:00Z"
    BEFORE = "2026-11-25T11:00:00Z"

    async def plan(self, *left: tuple[Resource, Any]) -> Plan:
        world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 1.8e9, offline=True)
        for kind, found in left:
            world.store(kind).put(found)
        manifest = {
            "metadata": {"name": "db", "namespace": "default", "uid": "new", "creationTimestamp": self.MADE},
            "spec": {"version": "3.6.16", "storage": {"ephemeral": True}},
        }
        return analyze(await observe(KEY, decode(v1.KIND, manifest), world))

    def of(self, name: str, owner: str, **fields: Any) -> dict[str, Any]:
        owners = [{"apiVersion": "v1", "kind": "k", "name": "db", "uid": owner, "controller": True}] if owner else []
        return {
            "metadata": {
                "name": name, "namespace": "default", "uid": name, "creationTimestamp": self.BEFORE,
                "ownerReferences": owners, "labels": standard_labels("etcd-operator", "etcd", KEY.kind, "db"),
            },
            **fields,
        }  # fmt: skip

    def record(self, owner: str) -> tuple[Resource, Any]:
        volumes = {f"db-{i}": MemberVolume(i + 1, f"pod-{i}") for i in range(3)}
        data = encode_record(ClusterRecord((("member-1", "http://db-0.db.default.svc:2380"),), True, 7, volumes))
        return CONFIG_MAP, msgspec.json.decode(
            msgspec.json.encode(self.of("db-members", owner, data=data)), type=RawObject
        )

    async def test_record_of_the_previous_cluster_is_ignored(self) -> None:
        plan = await self.plan(self.record("old"))
        assert ([r.code for r in plan.reasons], plan.steps) == (["WaitingForFormer"], ())
        assert plan.requeue_after
        assert [r.code for r in (await self.plan(self.record("new"))).reasons] == ["DataLost"]
        assert [r.code for r in (await self.plan(self.record(""))).reasons] == ["DataLost"], "orphans are adopted"

    async def test_pods_of_the_previous_cluster_are_ignored(self) -> None:
        def pod(name: str, owner: str) -> tuple[Resource, Any]:
            return POD, msgspec.convert(self.of(name, owner), Pod)

        assert [r.code for r in (await self.plan(pod("db-0", "old"))).reasons] == ["WaitingForFormer"]
        for other in (pod("db-snapshot-1-x", "a-job"), pod("db-0", "")):
            assert [r.code for r in (await self.plan(other)).reasons] == ["Creating"]


@pytest.mark.parametrize(("reason", "expected"), [("CrashLoopBackOff", True), ("ImagePullBackOff", False)])
def test_crash_loop_is_read_from_the_waiting_reason(reason: str, expected: bool) -> None:
    status = {"containerStatuses": [{"name": "etcd", "state": {"waiting": {"reason": reason}}}]}
    pod = msgspec.convert({"metadata": {"name": "db-0"}, "status": status}, Pod)
    assert observe_member_pod(pod, None, 0.0).crash_looping is expected
