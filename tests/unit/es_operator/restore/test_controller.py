"""The ElasticsearchRestore controller: locating snapshots, pending states and the final status."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Plan
from common.control.reconcile.planner import compute_plan
from common.features.backups.one_time.restore import CreateCluster
from common.features.backups.programs.entrypoint import request_from
from common.kube.objects import Job, Object, Pod
from common.kube.resource import JOB, POD, SECRET
from common.resources.decode import decode
from common.resources.kind import Kind
from common.sdk import Destination
from es_operator.api import v1, v1_restore, v1_snapshot
from es_operator.backup.objects import job_target
from es_operator.backup.observation import ADMIN_MOUNT
from es_operator.cluster import state
from es_operator.cluster.calls import WriteKeystore
from es_operator.cluster.state import KeyOrigin, KeystoreState
from es_operator.operator import OPERATOR
from es_operator.restore.jobs.request import RestoreRequest, parser
from es_operator.restore.objects import restore_task
from es_operator.restore.observation import Recovery, SnapshotLocation
from es_operator.tls.observation import TlsObservation
from tests.support.es.observations import new, spec_of

PLACE = {"bucket": "backups", "secretName": "s3"}
KEYS = KeystoreState(formats=frozenset({7}), origins={"s3": KeyOrigin(version="1", client="s3-a1")})


class FakeCaches:
    """The objects in the operator's caches."""

    def __init__(self) -> None:
        self.world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 1_795_600_000.0)

    def add(self, kind: Kind, name: str, spec: dict[str, Any], **status: Any) -> Key:
        meta = {"name": name, "namespace": "ns", "uid": f"uid-{name}"}
        found = decode(kind, {"metadata": meta, "spec": spec, "status": status})
        assert found.problem is None, found.problem
        self.world.custom[kind.key].put(found)
        return Key(kind.key, "ns", name)

    def cluster(self, name: str = "c", *, formed: bool = True, place: dict[str, Any] | None = None) -> None:
        schedules = [{"name": "hourly", "schedule": "@hourly", "destination": place}] if place else []
        status = {"clusterUUID": "u"} if formed else {}
        self.add(v1.KIND, name, spec_of(snapshots=schedules), **status)
        self.secret(f"{name}-es-keystore", state.encode_keystore_state(KEYS))
        self.secret("s3")

    def secret(self, name: str, annotations: dict[str, str] | None = None, version: str = "1") -> None:
        meta = {"name": name, "namespace": "ns", "annotations": annotations or {}, "resourceVersion": version}
        self.world.store(SECRET).put(msgspec.convert({"metadata": meta}, Object))

    def restore(self, **spec: Any) -> Key:
        return self.add(v1_restore.KIND, "again", {"clusterName": "c", **spec})

    async def plan(self, key: Key) -> Plan:
        resource = self.world.resource(key)
        assert resource is not None
        return await compute_plan(OPERATOR, key, resource, self.world)

    async def job_args(self, key: Key) -> set[str]:
        """Return the arguments of the restore Job."""
        (step,) = (await self.plan(key)).steps
        assert isinstance(step.action, Apply)
        return set(step.action.object["spec"]["template"]["spec"]["containers"][0]["args"])


async def test_location_defaults_to_the_clusters_schedule() -> None:
    env = FakeCaches()
    env.cluster(place=PLACE)
    args = await env.job_args(env.restore(rename={"pattern": "(.+)", "replacement": "old-$1"}))
    assert {"--base-path=ns/c/uid-c", "--client=s3-a1", "--rename-replacement=old-$1"} <= args
    assert "--repository=restore-uid-again" in args


async def test_snapshots_of_a_deleted_cluster_are_found_by_name() -> None:
    env = FakeCaches()
    env.cluster()
    args = await env.job_args(env.restore(source={"clusterName": "gone", "destination": PLACE}))
    assert "--below=ns/gone" in args


async def test_on_demand_snapshot_is_found_at_its_destination() -> None:
    env = FakeCaches()
    env.cluster()
    env.cluster("other", place=PLACE)
    key = env.restore(source={"snapshotName": "one"})
    assert "ElasticsearchSnapshot one" in (await env.plan(key)).reasons[0].message
    env.add(v1_snapshot.KIND, "one", {"clusterName": "other"}, phase="Succeeded", key="20261125t025411z-one")
    assert {"--base-path=ns/other/uid-other", "--key=20261125t025411z-one"} <= await env.job_args(key)


async def test_pending_restore_reports_what_it_waits_for() -> None:
    env = FakeCaches()
    key = env.restore(source={"destination": PLACE})
    assert "Elasticsearch cluster c does not exist" in (await env.plan(key)).reasons[0].message
    env.cluster(formed=False)
    assert "to elect a master" in (await env.plan(key)).reasons[0].message
    nowhere = env.restore()
    env.cluster()
    assert "spec.source.destination" in (await env.plan(nowhere)).reasons[0].message


async def test_snapshot_waits_until_its_cluster_is_valid_again() -> None:
    env = FakeCaches()
    manifest = {"metadata": {"name": "c", "namespace": "ns", "uid": "u"}, "spec": {"version": 8}}
    env.world.custom[v1.KIND.key].put(decode(v1.KIND, manifest))
    plan = await env.plan(env.add(v1_snapshot.KIND, "one", {"clusterName": "c"}))
    assert (plan.reasons[0].code, plan.refused) == ("ClusterInvalid", False)
    assert plan.requeue_after, "no watch reports the cluster's next edit"


async def test_changed_credentials_are_written_to_the_keystore_first() -> None:
    """The cluster does not refresh a Secret that no schedule references, so the restore has to."""
    env = FakeCaches()
    env.cluster()
    key = env.add(v1_snapshot.KIND, "one", {"clusterName": "c", "destination": PLACE})
    assert [type(s.action) for s in (await env.plan(key)).steps] == [Apply]
    env.secret("s3", version="2")
    for manual in (key, env.restore(source={"destination": PLACE})):
        assert [s.action for s in (await env.plan(manual)).steps] == [WriteKeystore(("s3",), ())]


async def test_cluster_is_created_from_the_template_alone() -> None:
    env = FakeCaches()
    (step,) = (await env.plan(env.restore(template=spec_of(), source={"destination": PLACE}))).steps
    assert isinstance(step.action, CreateCluster)
    assert "null" not in step.action.manifest
    assert "roles" not in step.action.manifest


async def test_final_status_is_permanent() -> None:
    env = FakeCaches()
    env.cluster(place=PLACE)
    key = env.restore()
    (step,) = (await env.plan(key)).steps
    assert isinstance(step.action, Apply)
    meta: Any = step.action.object["metadata"]
    end = {"type": "Complete", "status": "True", "lastTransitionTime": "2026-11-25T12:00:00Z"}
    env.world.store(JOB).put(msgspec.convert({"metadata": dict(meta), "status": {"conditions": [end]}}, Job))
    container = {"name": "restore", "state": {"terminated": {"message": '{"key":"k","indices":2}', "exitCode": 0}}}
    labels = {**meta["labels"], "batch.kubernetes.io/job-name": meta["name"]}
    pod = {"metadata": {"name": "p", "namespace": "ns", "labels": labels}, "status": {"containerStatuses": [container]}}
    env.world.store(POD).put(msgspec.convert(pod, Pod))
    status = dict((await env.plan(key)).status)
    assert (status["phase"], status["key"], status["indices"]) == ("Succeeded", "k", 2)
    over = env.add(v1_restore.KIND, "again", {"clusterName": "elsewhere"}, **status)
    assert dict((await env.plan(over)).status) == status


async def test_restore_into_a_new_cluster_waits_for_all_nodes() -> None:
    """With only the masters there, no node would accept a shard, and Elasticsearch would fail the restore."""
    env = FakeCaches()
    env.cluster(place=PLACE)
    owner = {"apiVersion": "data.triad.dev/v1", "kind": v1.KIND.resource.kind, "name": "c", "uid": "uid-c"}
    meta = {"name": "again", "namespace": "ns", "uid": "r", "ownerReferences": [{**owner, "controller": True}]}
    key = env.restore()
    env.world.custom[key.kind].put(decode(v1_restore.KIND, {"metadata": meta, "spec": {"clusterName": "c"}}))
    schedules = [{"name": "hourly", "schedule": "@hourly", "destination": PLACE}]
    env.add(v1.KIND, "c", spec_of(snapshots=schedules), clusterUUID="u", nodes=2)
    assert "(1 missing)" in (await env.plan(key)).reasons[0].message
    env.add(v1.KIND, "c", spec_of(snapshots=schedules), clusterUUID="u", nodes=3)
    assert "--repository=restore-r" in await env.job_args(key)


@pytest.mark.parametrize(
    ("asked", "into_new", "into_running"),
    [({}, True, False), ({"includeGlobalState": False}, False, False), ({"includeGlobalState": True}, True, True)],
)
async def test_global_state_is_the_default_only_for_a_new_cluster(asked, into_new, into_running) -> None:
    env = FakeCaches()
    env.cluster(place=PLACE)
    args = [arg for arg in await env.job_args(env.restore(**asked)) if arg.startswith("--")]
    for more, expected in (([], into_running), (["--closed-since=2026-01-01T00:00:00Z"], into_new)):
        request = request_from(RestoreRequest, parser().parse_args([*args, *more]))
        assert request.restores_global_state == expected


@pytest.mark.parametrize(
    ("recovery", "mounted"),
    [(None, False), (Recovery(closed_since="t"), True), (Recovery(closed_since="t", rehearsal=True), False)],
)
def test_only_the_restore_of_a_new_opensearch_cluster_gets_the_admin_certificate(recovery, mounted) -> None:
    spec = spec_of(version="2.19.4", distribution="opensearch")
    target = job_target(new(spec, tls=TlsObservation(config=state.TlsConfig(secured=True))))
    place = SnapshotLocation(destination=Destination(bucket="backups"))
    restore = v1_restore.ElasticsearchRestoreSpec(cluster_name="c")
    task = restore_task(target, place, "", restore, "again", "uid", recovery=recovery)
    assert (ADMIN_MOUNT in task.secrets) == mounted
