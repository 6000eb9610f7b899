"""Each destructive call goes ahead if the live state is what it was planned on, and changes nothing otherwise."""

from __future__ import annotations

from contextlib import suppress
from unittest.mock import AsyncMock

import msgspec
import pytest
from msgspec.structs import replace

from common.control.plan import Step
from common.control.reconcile.live_checks import LiveChecks
from common.features.certificates.calls import RemovePreviousCas
from common.kube.errors import Conflict
from common.kube.objects import ObjectMeta, PersistentVolumeClaim, Pod, StatefulSet
from common.kube.resource import POD, PVC, STATEFUL_SET
from es_operator.cluster import act, act_preconditions, calls
from es_operator.cluster.elasticsearch import VotingConfiguration
from es_operator.membership import act as membership_act
from es_operator.node_shutdown import act as node_shutdown_act
from es_operator.node_shutdown.observation import ShutdownRecord, shutdown_reason
from es_operator.operator import OPERATOR
from es_operator.rollout import act as rollout_act
from es_operator.volumes import act as volumes_act
from es_operator.volumes import act_move
from tests.support.es.observations import copies, health, node_set, outdated, replaced, running, spec_of, with_cluster
from tests.support.es.security import stage
from tests.unit.es_operator.restore.test_controller import FakeCaches
from tests.unit.es_operator.volumes.test_move import FIRST, GROUP, LAST, draining, pvc, without_vote

HEALTHY = running(claims=(pvc(FIRST), pvc(LAST)))
KEY = HEALTHY.key
LABELS = {"triad.dev/kind": KEY.kind, "app.kubernetes.io/instance": KEY.name}


def metadata(name, uid, terminating=False):
    deleted = "2026-01-01T00:00:00Z" if terminating else None
    return ObjectMeta(name=name, namespace="ns", uid=uid, labels=LABELS, deletion_timestamp=deleted)


class FakeServers:
    """A fake of the API server and of Elasticsearch, which answers from an observation and records what is written."""

    def __init__(self, live):
        self.live = live
        self.writes = []

    async def list_(self, resource, *_, **__):
        if resource == POD:
            return [Pod(metadata=metadata(pod.name, pod.uid)) for pod in self.live.pods], "1"
        return [PersistentVolumeClaim(metadata=metadata(c.name, c.uid, c.terminating)) for c in self.live.claims], "1"

    async def get(self, resource, namespace, name):
        found, _ = await self.list_(resource)
        return next((msgspec.json.encode(one) for one in found if one.metadata.name == name), None)

    async def get_as(self, resource, namespace, name, _):
        if resource != STATEFUL_SET:
            return None
        spec = msgspec.Raw(msgspec.json.encode({"replicas": self.live.workload(name).replicas}))
        return StatefulSet(metadata=metadata(name, "uid"), spec=spec)

    async def delete(self, resource, namespace, name, **_):
        self.writes.append(name)

    async def merge_patch(self, resource, namespace, name, patch):
        self.writes.append(name)
        return msgspec.json.encode({"metadata": metadata(name, "uid")})

    async def cancel_copies(self, cancelled):
        self.writes += cancelled

    async def health(self):
        return self.live.health


@pytest.fixture
def writes(monkeypatch):
    """Return a function that executes a call against a live state, and returns what it wrote."""

    async def execute(function, call, live):
        reads = {
            "observe_live": live,
            "read_pods_and_pvcs": replaced(live, cluster=None),
            "read_cluster_state": live.cluster,
            "shutdown_records": live.cluster.shutdowns,
        }
        for module in (rollout_act, membership_act, volumes_act, act_move):
            for name in reads.keys() & vars(module).keys():
                monkeypatch.setattr(module, name, AsyncMock(return_value=reads[name]))
        servers = FakeServers(live)
        with suppress(Conflict):
            await function(servers, servers, KEY, FakeCaches().world, call)
        return servers.writes

    return execute


def with_pvc(observed, node, **changes):
    return replaced(observed, claims=tuple(replace(c, **changes) if c.node == node else c for c in observed.claims))


def with_nodes(observed, *positions):
    return with_cluster(observed, nodes=tuple(HEALTHY.cluster.nodes[position] for position in positions))


def red(observed):
    return with_cluster(observed, health=health("red"), copies=copies("logs", ""))


def record(pod, type_, status="COMPLETE"):
    return ShutdownRecord(f"id-{pod}", type_, shutdown_reason(pod, f"uid-{pod}"), status=status)


async def reset_retention_policy(_, *arguments):
    await membership_act.reset_retention_policy(*arguments)


STALE = outdated(HEALTHY)
ABSENT = with_nodes(HEALTHY, 0, 1)
EMPTIED = without_vote(draining())
SURPLUS = with_cluster(draining(FIRST, count=1), copies=copies("logs", FIRST, "c-es-all-1"))
REMOVED = running(spec_of(node_set(count=2)), claims=(pvc(FIRST), replace(pvc(LAST), drained=True)))
RESTART = (rollout_act.restart_node, calls.RestartNode(LAST, f"uid-{LAST}"), STALE)
REPLACE_NODE = (rollout_act.replace_rejected_node, calls.ReplaceRejectedNode(LAST, f"uid-{LAST}"), ABSENT)
BOOTSTRAP = (
    rollout_act.resume_bootstrap,
    calls.ResumeBootstrap(LAST, f"uid-{LAST}"),
    with_cluster(HEALTHY, health=None),
)
SCALE_DOWN = (membership_act.scale_down, calls.LowerReplicas(GROUP, "uid", "7", 2, (LAST,)), HEALTHY)
RESET_POLICY = (reset_retention_policy, calls.RetainClaimsWhenScaled(GROUP, "uid", "7", 2), REMOVED)
DELETE_PVC = (volumes_act.delete_drained_pvc, calls.DeleteDrainedClaim(f"data-{LAST}", f"pvc-{LAST}", LAST), REMOVED)
MOVE = (act_move.replace_volume, calls.ReplaceVolume(f"data-{LAST}", f"pvc-{LAST}", LAST), EMPTIED)
DROP = (act_move.drop_surplus_copies, calls.DropSurplusCopies(FIRST), SURPLUS)
CHANGES = {
    "restart of a pod that is up to date": (*RESTART, HEALTHY),
    "restart while another node is down": (*RESTART, with_nodes(STALE, 0, 2)),
    "restart during a snapshot": (*RESTART, with_cluster(STALE, snapshots=("nightly",))),
    "restart without a shutdown record": (*RESTART, with_cluster(STALE, shutdowns=())),
    "restart of a node with tasks": (
        *RESTART,
        with_cluster(STALE, shutdowns=(record(LAST, "restart", "IN_PROGRESS"),)),
    ),
    "replacement of a node that has joined": (*REPLACE_NODE, HEALTHY),
    "replacement on a terminating PVC": (*REPLACE_NODE, with_pvc(ABSENT, LAST, terminating=True)),
    "bootstrap after an election": (*BOOTSTRAP, HEALTHY),
    "removal of a node with a shard": (*SCALE_DOWN, with_cluster(HEALTHY, copies=copies("logs", LAST))),
    "removal of a node that may have a lost shard": (*SCALE_DOWN, red(ABSENT)),
    "removal of a node that is listed twice": (*SCALE_DOWN, with_nodes(HEALTHY, 0, 1, 2, 2)),
    "removal of the last master": (*SCALE_DOWN, with_nodes(HEALTHY, 2)),
    "removal while another PVC terminates": (*SCALE_DOWN, with_pvc(HEALTHY, FIRST, terminating=True)),
    "removal of a node with tasks": (
        *SCALE_DOWN,
        with_cluster(HEALTHY, shutdowns=(record(LAST, "remove", "IN_PROGRESS"),)),
    ),
    "policy reset while the removed pod exists": (*RESET_POLICY, HEALTHY),
    "deletion of a PVC that lost its mark": (*DELETE_PVC, with_pvc(REMOVED, LAST, drained=False)),
    "deletion of a PVC with a pod": (*DELETE_PVC, replaced(REMOVED, pods=HEALTHY.pods)),
    "deletion of a PVC after a scale-up": (*DELETE_PVC, replaced(REMOVED, workloads=HEALTHY.workloads)),
    "deletion of a PVC while another terminates": (*DELETE_PVC, with_pvc(REMOVED, FIRST, terminating=True)),
    "deletion of a PVC while a shard is lost": (*DELETE_PVC, red(REMOVED)),
    "move of a volume with a shard": (*MOVE, with_cluster(EMPTIED, copies=copies("logs", LAST))),
    "move of a volume with a vote": (*MOVE, with_cluster(EMPTIED, votes=VotingConfiguration())),
    "move of a volume that was replaced": (*MOVE, with_pvc(EMPTIED, LAST, uid="new")),
    "move while another PVC terminates": (*MOVE, with_pvc(EMPTIED, FIRST, terminating=True)),
    "drop of the last copy": (*DROP, with_cluster(SURPLUS, copies=copies("logs", FIRST, ""))),
}


@pytest.mark.parametrize("name", CHANGES)
async def test_live_read_prevents_the(name, writes):
    function, call, planned, live = CHANGES[name]
    assert await writes(function, call, planned) != []
    assert await writes(function, call, live) == []


async def test_second_pod_of_a_batch_is_checked_too(writes):
    pods = ["c-es-d-2", "c-es-d-1"]
    spec = spec_of(node_set("m", roles=["master"]), node_set("d", roles=["data"]), maxUnavailable=2)
    planned = with_cluster(outdated(running(spec), *pods), shutdowns=tuple(record(pod, "restart") for pod in pods))
    call = calls.RestartNode(pods[0], f"uid-{pods[0]}", (pods[1],))
    assert await writes(rollout_act.restart_node, call, planned) == pods
    for change in ({"copies": copies("logs", *pods)}, {"shutdowns": planned.cluster.shutdowns[:1]}):
        assert await writes(rollout_act.restart_node, call, with_cluster(planned, **change)) == pods[:1]


def cached_world():
    caches = FakeCaches()
    caches.cluster()
    return caches.world


async def test_pods_and_pvcs_come_from_the_api_server(monkeypatch):
    monkeypatch.setattr(act_preconditions, "observe_elasticsearch", AsyncMock())
    live = await act_preconditions.observe_live(None, FakeServers(HEALTHY), KEY, cached_world())
    assert [pod.uid for pod in live.pods] == [pod.uid for pod in HEALTHY.pods]
    assert [claim.uid for claim in live.claims] == [claim.uid for claim in HEALTHY.claims]


async def test_hibernation_stops_at_a_terminating_pvc_that_was_never_cached():
    await act.act(calls.ConfirmStop(), KEY, cached_world(), FakeServers(HEALTHY))
    servers = FakeServers(with_pvc(HEALTHY, LAST, terminating=True))
    with pytest.raises(Conflict, match="would be lost"):
        await act.act(calls.ConfirmStop(), KEY, cached_world(), servers)


DESTRUCTIVE = (
    *(call for _, call, _ in (RESTART, REPLACE_NODE, BOOTSTRAP, SCALE_DOWN, DELETE_PVC, MOVE, DROP)),
    calls.ReplaceBrokenPod(LAST, f"uid-{LAST}"),
    calls.DeleteUnstartedMasters(GROUP, "uid", "7"),
)


@pytest.mark.parametrize("call", DESTRUCTIVE, ids=lambda call: type(call).__name__)
async def test_executor_reads_the_pvcs_before(call):
    world = cached_world()
    world.store(PVC).put(PersistentVolumeClaim(metadata=metadata(f"data-{FIRST}", f"pvc-{FIRST}")))
    checks = LiveChecks(OPERATOR, world, FakeServers(with_pvc(HEALTHY, FIRST, terminating=True)))
    checks.begin(KEY)
    with pytest.raises(Conflict, match=f"data-{FIRST}"):
        async with checks.confirmed(KEY, Step(call, "")):
            pass


async def test_previous_ca_is_kept_unless_the_nodes_confirm_the_new_one():
    async with stage() as play:
        await play.start()
        play.edit(spec_of(), rotate_ca="1")
        await play.turn()
        observed = await play.see()
        call = RemovePreviousCas(observed.layout.secrets.ca, observed.tls.authority.key_id)
        play.world.custom[KEY.kind].put(play.resource)
        with pytest.raises(Conflict, match="still in use"):
            await OPERATOR.act(call, KEY, play.world, play.client)


async def test_shutdown_record_that_someone_else_wrote_meanwhile_is_left_alone(monkeypatch):
    foreign = ShutdownRecord("id", "restart", "kernel update")
    monkeypatch.setattr(node_shutdown_act, "shutdown_records", AsyncMock(return_value=(foreign,)))
    client = AsyncMock()
    await node_shutdown_act.delete_own_record(client, "id")
    with pytest.raises(Conflict):
        await node_shutdown_act.register_shutdown(client, calls.RegisterShutdown(LAST, "uid", "id", "restart"))
    assert {name for name, _, _ in client.method_calls} == {"nodes"}
