"""Builders for a cluster's related resources and the results of their Jobs."""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Plan
from common.control.reconcile.planner import compute_plan
from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.schedules.observe import JOB_NAME
from common.kube.objects import Job, Object, Pod
from common.kube.resource import JOB, POD, SECRET
from common.resources.decode import decode
from common.resources.kind import Kind
from etcd_operator.backup.result import SnapshotResult, encode_snapshot_result, summarize_manifest
from etcd_operator.operator import OPERATOR

HOURLY = {"name": "hourly", "schedule": "@hourly", "destination": {"bucket": "snaps"}}
CLUSTER = {"version": "3.6.16", "snapshots": [HOURLY]}
START = "2026-11-25T12:00:00Z"
END = "2026-11-25T12:00:05Z"


def manifest(revision: int, time: str = START) -> Manifest:
    return Manifest(
        key=f"default/db/{revision}.db", time=time, size=99, sha256="f" * 64, owner=Owner(uid="u"), revision=revision,
        version="3.6.16",
    )  # fmt: skip


def success(*revisions: int) -> str:
    newest = [manifest(r) for r in revisions]
    return encode_snapshot_result(SnapshotResult(bucket="snaps", taken=summarize_manifest(newest[0])), newest).decode()


def failure(reason: str = "BucketMissing") -> str:
    return encode_snapshot_result(SnapshotResult(reason=reason, message="there is none")).decode()


class Cluster:
    """The operator's cached view of the API server's objects."""

    def __init__(self) -> None:
        self.world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 1_795_600_000.0)

    def add(
        self, kind: Kind, name: str, spec: dict[str, Any], status: dict[str, Any] | None = None, uid: str = ""
    ) -> Key:
        metadata = {"name": name, "namespace": "default", "uid": uid or f"uid-{name}"}
        resource = decode(kind, {"metadata": metadata, "spec": spec, "status": status or {}})
        assert resource.problem is None, resource.problem
        self.world.custom[kind.key].put(resource)
        return Key(kind.key, "default", name)

    def ran(self, made: Any, message: str = "", *, over: str = "Complete", name: str = "") -> None:
        """Add a Job, as applied or as created by its CronJob, with its result."""
        template = made["spec"].get("jobTemplate", made)
        labels = template["metadata"]["labels"]
        name = name or made["metadata"]["name"]
        condition = {"type": over, "status": "True", "reason": "Ended", "lastTransitionTime": END}
        status = {"startTime": START, "conditions": [condition] if over else []}
        job = {"metadata": {"name": name, "namespace": "default", "labels": labels}, "status": status}
        self.world.store(JOB).put(msgspec.convert(job, Job))
        if not message:
            return
        ended = {"name": "snapshot", "state": {"terminated": {"message": message, "exitCode": 0}}}
        pod = {
            "metadata": {"name": f"{name}-x", "namespace": "default", "labels": {**labels, JOB_NAME: name}},
            "status": {"containerStatuses": [ended]},
        }
        self.world.store(POD).put(msgspec.convert(pod, Pod))

    def secret(self, name: str) -> None:
        self.world.store(SECRET).put(msgspec.convert({"metadata": {"name": name, "namespace": "default"}}, Object))

    async def plan(self, key: Key) -> Plan:
        resource = self.world.resource(key)
        assert resource is not None
        return await compute_plan(OPERATOR, key, resource, self.world)

    async def report(self, key: Key) -> dict[str, Any]:
        """Plan the resource and store its status for the next reconcile."""
        resource = self.world.resource(key)
        plan = await self.plan(key)
        assert resource is not None
        conditions = [msgspec.to_builtins(c) for c in plan.conditions]
        status = OPERATOR.shape_status(resource, {**plan.status, "conditions": conditions})
        resource.status.update(status)
        return status


def made(plan: Plan, kind: str) -> Any:
    return next(s.action.object for s in plan.steps if isinstance(s.action, Apply) and s.action.object["kind"] == kind)


def kinds(plan: Plan) -> list[str]:
    return [s.action.object["kind"] for s in plan.steps if isinstance(s.action, Apply)]
