"""Forecasts for a user who can reach no member and read no Secret, so that only the API objects are known."""

import base64
import zlib

import msgspec
import pytest

from common.cli.features.forecast import Edit
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply
from common.control.reconcile.planner import compute_plan
from common.control.spec import legacy
from common.engine.forecast.result import DataLoss, Forecast
from common.kube.resource import CONFIG_MAP, POD, PVC, STATEFUL_SET
from common.resources.decode import decode
from etcd_operator.api import coreos_v1beta1, coreos_v1beta2, coreos_v1beta2_backup, v1, v1_restore
from etcd_operator.cli.forecast import forecast
from etcd_operator.cluster.state import IMPORT_KEY
from etcd_operator.live_import.observation import ImportState, encode_import_state
from etcd_operator.operator import OPERATOR

PODS = ("db-0", "db-1", "db-2")
SPEC = {"size": 3, "version": "3.6.16"}
DEBUG = {"etcd": {"logLevel": "debug"}}
VIEWS = {watch.resource: watch.view for watch in OPERATOR.watches}


def metadata(name, **fields):
    return {"name": name, "namespace": "default", "uid": f"uid-of-{name}", "resourceVersion": "1", **fields}


def status_of(kind, spec):
    members = [{"name": pod, "id": "1", "role": "Leader" if pod == "db-1" else "Follower"} for pod in PODS]
    available = {"type": "Available", "status": "True", "reason": "", "message": "", "lastTransitionTime": ""}
    status = {"phase": "Running", "members": members, "conditions": [available]}
    accepted = base64.b64encode(zlib.compress(msgspec.json.encode(spec, order="sorted"))).decode()
    shaped = OPERATOR.shape_status(decode(kind, {"metadata": metadata("db"), "spec": spec}), status)
    return {**shaped, "lastAcceptedSpec": accepted}


class Cluster:
    """The objects that the operator creates for a spec, with three ready pods."""

    def __init__(self, spec=SPEC, kind=v1.KIND):
        self.spec = spec
        self.kind = kind
        self.status = {}
        self.objects = {}
        self.key = Key(kind.key, "default", "db")

    async def start(self):
        world = self.world(self.spec)
        plan = await compute_plan(OPERATOR, self.key, world.resource(self.key), world)
        applied = {s.action.object["kind"]: s.action.object for s in plan.steps if isinstance(s.action, Apply)}
        stateful_set = applied["StatefulSet"]
        members = applied["ConfigMap"]
        template = stateful_set["spec"]["template"]["metadata"]
        self.annotations = dict(stateful_set["metadata"]["annotations"])
        settled = {"observedGeneration": 1, "updateRevision": "r1"}
        self.objects = {
            STATEFUL_SET: [
                {
                    **stateful_set,
                    "status": settled,
                    "metadata": {**stateful_set["metadata"], "annotations": self.annotations},
                }
            ],
            CONFIG_MAP: [{**members, "data": {**members["data"], "ETCD_INITIAL_CLUSTER_STATE": "existing"}}],
            PVC: [
                {
                    "metadata": metadata(
                        f"data-{pod}",
                        annotations=stateful_set["spec"]["volumeClaimTemplates"][0]["metadata"].get("annotations", {}),
                    ),
                    "spec": {"volumeName": pod, "resources": {"requests": {"storage": "8Gi"}}},
                }
                for pod in PODS
                if "volumeClaimTemplates" in stateful_set["spec"]
            ],
            POD: [
                {
                    "metadata": metadata(
                        pod,
                        labels={**template["labels"], "controller-revision-hash": "r1"},
                        annotations=template.get("annotations", {}),
                    ),
                    "status": {"conditions": [{"type": "Ready", "status": "True"}]},
                }
                for pod in PODS
            ],
        }
        self.status = status_of(self.kind, self.spec)
        return self

    def world(self, spec, **meta):
        world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 1e9, offline=True)
        for resource, manifests in self.objects.items():
            for manifest in manifests:
                world.store(resource).put(msgspec.json.decode(msgspec.json.encode(manifest), type=VIEWS[resource]))
        if spec is not None:
            put(world, self.kind, "db", spec, self.status, **meta)
        return world

    async def edit(self, **changes):
        return await self.apply(self.world(self.spec), self.world({**self.spec, **changes}))

    async def apply(self, before, after, key=None):
        return await forecast(Edit(OPERATOR, key or self.key, before, after))


def put(world, kind, name, spec, status=None, **meta):
    resource = decode(kind, {"metadata": metadata(name, **meta), "spec": spec, "status": status or {}})
    assert resource.problem is None, resource.problem
    world.custom[kind.key].put(resource)
    return Key(kind.key, "default", name)


def waves(predicted):
    return [(restart.pod, restart.wave) for restart in predicted.restarts]


@pytest.mark.parametrize("kind", [v1.KIND, coreos_v1beta2.KIND, coreos_v1beta1.KIND], ids=lambda kind: kind.key)
async def test_unchanged_resource_has_no_effects(kind):
    assert await (await Cluster(kind=kind).start()).edit() == Forecast()


async def test_status_names_the_leader():
    predicted = await (await Cluster().start()).edit(**DEBUG)
    assert (waves(predicted), predicted.unknown) == ([("db-2", 1), ("db-0", 2), ("db-1", 3)], ())
    assert "taken from the status" in predicted.messages[-1]


@pytest.mark.parametrize("kind", [coreos_v1beta2.KIND, coreos_v1beta1.KIND], ids=lambda kind: kind.key)
async def test_legacy_status_gives_no_order(kind):
    predicted = await (await Cluster(kind=kind).start()).edit(pod={"labels": {"a": "b"}})
    assert sorted(waves(predicted)) == [(pod, 1) for pod in PODS]
    assert {restart.why for restart in predicted.restarts} == {"The pod template changes (labels)"}


@pytest.mark.parametrize("status", [{}, {"members": "many", "conditions": [{"type": 1}]}])
async def test_cluster_without_a_usable_status_is_unknown(status):
    cluster = await Cluster().start()
    cluster.status = status
    predicted = await cluster.edit(**DEBUG)
    assert (len(predicted.restarts), len(predicted.unknown)) == (3, 1)


async def test_deferred_corrections_come_only_with_a_rollout():
    spec = {**SPEC, "pod": {"automountServiceAccountToken": True}}
    cluster = await Cluster(spec, coreos_v1beta1.KIND).start()
    cluster.annotations[legacy.ANNOTATION] = legacy._deferral(
        cluster.world(spec).resource(cluster.key), cluster.kind.legacy
    )
    assert (await cluster.edit(size=5)).restarts == ()
    predicted = await cluster.edit(unknownField=1)
    assert len(predicted.restarts) == 3
    assert any("corrections" in note for note in predicted.messages)


async def test_pause_holds_back_an_edit_until_resume():
    cluster = await Cluster().start()
    assert (await cluster.edit(paused=True)).blocked is None
    paused = await cluster.edit(paused=True, **DEBUG)
    assert (paused.blocked.code, paused.restarts) == ("Paused", ())
    cluster.spec = {**SPEC, **DEBUG, "paused": True}
    resumed = await cluster.edit(paused=False)
    assert (len(resumed.restarts), resumed.unknown) == (3, ())
    del cluster.status["lastAcceptedSpec"]
    assert (await cluster.edit(paused=False)).unknown


async def test_correcting_a_rejected_edit_is_compared_with_the_accepted_spec():
    cluster = await Cluster().start()
    rejected = cluster.world({**SPEC, "version": "2.3.7", **DEBUG})
    assert await cluster.apply(rejected, cluster.world(SPEC)) == Forecast()
    assert len((await cluster.apply(rejected, cluster.world({**SPEC, **DEBUG}))).restarts) == 3


async def test_ca_rotation_is_forecast_without_the_secrets():
    cluster = await Cluster().start()
    annotated = cluster.world(SPEC, annotations={"triad.dev/rotate-authority": "1"})
    assert len((await cluster.apply(cluster.world(SPEC), annotated)).restarts) == 3
    assert await cluster.apply(annotated, annotated) == Forecast()


async def test_tighter_retention_deletes_snapshots():
    def schedules(**retention):
        return [{"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups"}, "retention": retention}]

    cluster = await Cluster({**SPEC, "snapshots": schedules(count=7)}).start()
    assert await cluster.edit(snapshots=schedules(count=8)) == Forecast()
    assert (await cluster.edit(snapshots=[])).data_loss == ()
    why = "The next run of schedule daily deletes its snapshots beyond the newest 2 or older than 48h"
    predicted = await cluster.edit(snapshots=schedules(count=2, maxAge="48h"))
    assert predicted.data_loss == (DataLoss("EtcdCluster", "db", why),)


async def test_fewer_legacy_backups_are_a_loss():
    cluster = Cluster()
    worlds = []
    for count in (5, 2):
        worlds.append(cluster.world(None))
        spec = {"storageType": "S3", "backupPolicy": {"backupIntervalInSecond": 60, "maxBackups": count}}
        key = put(worlds[-1], coreos_v1beta2_backup.KIND, "hourly", spec)
    assert [loss.name for loss in (await cluster.apply(*worlds, key)).data_loss] == ["hourly"]
    assert await cluster.apply(*reversed(worlds), key) == Forecast()


async def test_new_cluster_only_adds_pods():
    cluster = Cluster()
    assert await cluster.apply(cluster.world(None), cluster.world(SPEC)) == Forecast(added=PODS)
    restored = {**SPEC, "restoreFrom": {"destination": {"bucket": "backups"}}}
    predicted = await cluster.apply(cluster.world(None), cluster.world(restored))
    assert (predicted.added, predicted.blocked, len(predicted.messages)) == (PODS, None, 1)
    missing = {**SPEC, "restoreFrom": {"key": "somewhere"}}
    assert "location is unknown" in (await cluster.apply(cluster.world(None), cluster.world(missing))).blocked.message


async def test_smaller_cluster_over_retained_pvcs_deletes_the_surplus():
    cluster = await Cluster().start()
    cluster.objects = {PVC: cluster.objects[PVC]}
    cluster.status = {}
    spec = {**SPEC, "size": 1, "restoreFrom": {"snapshotName": "ignored"}}
    predicted = await cluster.apply(cluster.world(None), cluster.world(spec))
    assert (predicted.added, predicted.removed, predicted.blocked) == (PODS, ("db-2", "db-1"), None)
    assert {loss.name for loss in predicted.data_loss} == {"data-db-1", "data-db-2"}
    assert "retained PVCs" in predicted.messages[0]


async def test_retained_pvcs_may_be_rebuilt_from():
    cluster = await Cluster().start()
    cluster.objects = {PVC: cluster.objects[PVC]}
    cluster.status = {}
    predicted = await cluster.apply(cluster.world(None), cluster.world({**SPEC, "recovery": {"quorumLoss": "Rebuild"}}))
    assert "rebuilt from a survivor" in predicted.messages[1]


async def test_allowing_a_rebuild_after_quorum_loss_discards_writes():
    cluster = await Cluster().start()
    cluster.status["conditions"] = [{"type": "QuorumLost", "status": "True"}]
    assert (await cluster.edit(**DEBUG)).blocked.code == "QuorumLost"
    predicted = await cluster.edit(recovery={"quorumLoss": "Rebuild"})
    assert [(loss.kind, loss.replicated) for loss in predicted.data_loss] == [("EtcdCluster", False)]


@pytest.mark.parametrize(
    ("target", "phase", "overwrites"), [("db", "", True), ("db", "Succeeded", False), ("new", "", False)]
)
async def test_restore_overwrites_only_an_existing_cluster_once(target, phase, overwrites):
    cluster = await Cluster().start()
    after = cluster.world(SPEC)
    key = put(
        after, v1_restore.KIND, "back", {"clusterName": target, "source": {"snapshotName": "old"}}, {"phase": phase}
    )
    predicted = await cluster.apply(cluster.world(SPEC), after, key)
    assert [(loss.name, loss.replicated) for loss in predicted.data_loss] == [("db", False)] * overwrites


@pytest.mark.parametrize("size", [1, 5])
async def test_restore_starts_the_members_of_a_size_that_is_not_reached_yet(size):
    cluster = await Cluster().start()
    spec = {**SPEC, "size": size}
    after = cluster.world(spec)
    key = put(after, v1_restore.KIND, "back", {"clusterName": "db", "source": {"snapshotName": "old"}}, {})
    predicted = await cluster.apply(cluster.world(spec), after, key)
    assert sorted(restart.pod for restart in predicted.restarts if restart.wave == 1) == list(PODS)
    assert [restart.pod for restart in predicted.restarts if restart.wave == 2] == [f"db-{i}" for i in range(size)]


@pytest.mark.parametrize("storage", [{}, {"ephemeral": True}])
@pytest.mark.parametrize(("plaintext", "note"), [("Allow", "with or without TLS"), ("Deny", "will be refused")])
async def test_enabling_tls_takes_two_rollouts(storage, plaintext, note):
    cluster = await Cluster({**SPEC, "storage": storage, "tls": {"mode": "Off"}}).start()
    assert (await cluster.edit(tls={"mode": "Own"})).restarts == ()
    predicted = await cluster.edit(tls={"mode": "Own", "plaintextClients": plaintext})
    causes = [restart.why.partition(";")[0] for restart in predicted.restarts]
    assert causes == ["It loads its certificates"] * 3 + ["It switches to peer TLS"] * 3
    assert (predicted.blocked, predicted.unknown, note in predicted.messages[-2]) == (None, (), True)


async def test_denying_plaintext_takes_one_rollout():
    cluster = await Cluster({**SPEC, "tls": {"plaintextClients": "Allow"}}).start()
    assert await cluster.edit() == Forecast()
    predicted = await cluster.edit(tls={})
    assert (len(predicted.restarts), "will be refused" in predicted.messages[0]) == (3, True)


async def test_continuous_backup_restarts_no_member():
    schedule = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups"}}
    specs = [{**SPEC, "snapshots": [{**schedule, "continuous": continuous}]} for continuous in (False, True)]
    for (before, after), word in ((specs, "starts"), (specs[::-1], "stops")):
        predicted = await (await Cluster(before).start()).edit(**after)
        assert (predicted, word in predicted.messages[0]) == (Forecast(messages=predicted.messages[:1]), True)


async def test_import_is_forecast_without_its_source():
    source = {"endpoints": ["http://old:2379"], "skipSnapshot": True}
    cluster = await Cluster({**SPEC, "tls": {"mode": "Off"}}).start()
    cluster.spec = {**cluster.spec, "importFrom": source}
    created = await cluster.apply(Cluster().world(None), Cluster().world(cluster.spec))
    assert created == Forecast(added=PODS, messages=created.messages)

    cluster.objects[CONFIG_MAP][0]["data"][IMPORT_KEY] = encode_import_state(ImportState(stage="Joining"))
    cluster.status = status_of(v1.KIND, cluster.spec)
    cutover = await cluster.edit(importFrom={**source, "cutover": True})
    assert (cutover, "cannot be undone" in cutover.messages[0]) == (Forecast(messages=cutover.messages), True)
    aborted = await cluster.edit(importFrom={**source, "abort": True})
    assert (aborted.removed, [loss.replicated for loss in aborted.data_loss]) == (PODS[::-1], [True] * 3)
    assert "import is in progress" in (await cluster.edit(**DEBUG)).unknown[0]
