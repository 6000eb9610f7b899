"""Applies a cluster's objects so that nothing runs. Pure.

A stopped StatefulSet records its replica count, which `StatefulSet.resumed_replicas` returns. The rules therefore see a
resuming cluster as one whose pods were all deleted, and their ordinary Apply starts it again.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from common.control.admission import Admission, OperationType
from common.control.key import Key
from common.control.plan import Apply, Manifest, Step
from common.json_types import JsonDict
from common.kube.objects import HIBERNATED_REPLICAS
from common.kube.resource import CRON_JOB, DEPLOYMENT, JOB, STATEFUL_SET
from common.operations.gate import Gate

_STOPPING = "Hibernating: stopping the pods and the schedules"


def stopped_steps(steps: Iterable[Step], cluster: Key, gate: Gate) -> Iterator[Step]:
    """Yield the steps with stopped workloads and without Jobs.

    The first stop confirms its admission with a live read, because a snapshot may have started meanwhile.
    """
    operation = gate.find(OperationType.HIBERNATE)
    admission = None if operation is None or operation.started else Admission(cluster, operation)
    for step in steps:
        match step.action:
            case Apply(object={"kind": STATEFUL_SET.kind}) as apply:
                stop = replace(apply, object=_stopped_stateful_set(apply.object))
                yield replace(step, action=stop, why=_STOPPING, alone=admission is not None, admission=admission)
            case Apply(object={"kind": DEPLOYMENT.kind}) as apply:
                yield replace(step, action=_with_spec(apply, replicas=0), why=_STOPPING)
            case Apply(object={"kind": CRON_JOB.kind}) as apply:
                yield replace(step, action=_with_spec(apply, suspend=True), why=_STOPPING)
            case Apply(object={"kind": JOB.kind}):
                continue
            case _:
                yield step


def _with_spec(apply: Apply, **fields: object) -> Apply:
    return replace(apply, object={**apply.object, "spec": {**apply.object["spec"], **fields}})


def _stopped_stateful_set(manifest: Manifest) -> Manifest:
    spec: JsonDict = dict(manifest["spec"])
    # Explicit even if unset, so that the apply overrides a Delete from another field manager.
    policy = spec.get("persistentVolumeClaimRetentionPolicy") or {}
    spec["persistentVolumeClaimRetentionPolicy"] = {**policy, "whenScaled": "Retain"}
    annotations = {**manifest["metadata"].get("annotations", {}), HIBERNATED_REPLICAS: str(spec.get("replicas", 1))}
    metadata = {**manifest["metadata"], "annotations": annotations}
    return {**manifest, "metadata": metadata, "spec": {**spec, "replicas": 0}}
