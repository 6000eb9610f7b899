"""Asks the API server with a dry run whether a new pod would be admitted, before the old one is stopped for it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

import msgspec

from common.control.admission import OperationType
from common.control.errors.failures import FAILED_CREATE, Failure
from common.control.errors.remedies import remedy_for
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Delete, Manifest, Step
from common.control.reporting.events import EventRecorder
from common.control.reporting.failure_log import FailureLog, Subject
from common.keys import user_keys
from common.kube.client import Client
from common.kube.errors import MAX_MESSAGE_LENGTH, ApiError, Conflict, Forbidden
from common.kube.objects import StatefulSet
from common.kube.resource import POD, STATEFUL_SET
from common.resources.kind import CustomResource
from common.workload.successor import fits_in_place_of, successor_of

RETRY_SECONDS = 20.0  # no watch reports that a policy or a quota has changed
POD_NOT_CHECKED = "PodNotChecked"
_REPLACES_PODS = (OperationType.RESTART, OperationType.UPGRADE, OperationType.REBALANCE, OperationType.VOLUME_MOVE)
_SUBJECT = Subject("pod admission")
_LACKS_PERMISSION = 'cannot create resource "pods"'


class PodNotChecked(Exception):
    """The client may not create pods, which a dry run requires."""


class _Rejection(NamedTuple):
    pods: list[Manifest]
    retry_at: float


class PodAdmission:
    """Holds back the restarts whose pods would not come back."""

    def __init__(self, world: World, client: Client, recorder: EventRecorder, failures: FailureLog) -> None:
        self._world = world
        self._client = client
        self._recorder = recorder
        self._failures = failures
        self._rejections: dict[Key, _Rejection] = {}

    def forget(self, key: Key) -> None:
        """Drop the state of a resource."""
        self._rejections.pop(key, None)
        self._failures.resolve(key, _SUBJECT)

    async def admitted(self, key: Key, resource: CustomResource, steps: Sequence[Step]) -> tuple[Step, ...]:
        """Return the steps without a restart that is held back, and without its preparation."""
        restarts = [step for step in steps if step.admission and step.admission.operation.type in _REPLACES_PODS]
        pods = [] if is_skipped(resource) else list(self._successors(key, restarts))
        if pods and await self._is_rejected(key, resource, pods):
            held = [step.admission.operation for step in restarts if step.admission]
            return tuple(step for step in steps if step not in restarts and step.prepares not in held)
        self.forget(key)
        return tuple(steps)

    def _successors(self, key: Key, restarts: Sequence[Step]) -> Iterator[Manifest]:
        if not restarts or POD not in self._world.stores or STATEFUL_SET not in self._world.stores:
            return
        applied = applied_stateful_sets(restarts)
        pods = [pod for pod in self._world.owned(key, POD) if pod.metadata.deletion_timestamp is None]
        for live in self._world.owned(key, STATEFUL_SET):
            name = live.metadata.name
            pod = next((pod.metadata.name for pod in pods if pod.metadata.name.rpartition("-")[0] == name), None)
            if pod is not None and (name in applied or not applied):
                yield successor_of(pod, applied.get(name) or _manifest_of(live), live.metadata.uid)

    async def _is_rejected(self, key: Key, resource: CustomResource, pods: list[Manifest]) -> bool:
        known = self._rejections.get(key)
        if known is not None and known.pods == pods and self._world.now < known.retry_at:
            return True
        try:
            for pod in pods:
                if cause := await rejection_of(self._client, pod):
                    self._failures.record(key, _SUBJECT, describe_rejection(resource, pod, cause))
                    self._rejections[key] = _Rejection(pods, self._world.now + RETRY_SECONDS)
                    return True
        except PodNotChecked:
            note = "Restarting without a dry run of the new pod. Allow the operator's ServiceAccount to create pods"
            self._recorder.record(resource, "Warning", POD_NOT_CHECKED, "Act", note)
        return False


def is_skipped(resource: CustomResource) -> bool:
    """Whether the user has turned the dry run off, for a policy that treats the operator differently."""
    return resource.metadata.annotations.get(user_keys.SKIP_POD_DRY_RUN) == "true"


def applied_stateful_sets(steps: Sequence[Step]) -> dict[str, Manifest]:
    """Return the StatefulSets that these steps apply, or delete in order to recreate them, by name."""
    found: dict[str, Manifest] = {}
    for step in steps:
        match step.action:
            case Apply(object=manifest) | Delete(successor={} as manifest) if manifest["kind"] == STATEFUL_SET.kind:
                found[manifest["metadata"]["name"]] = manifest
    return found


async def rejection_of(client: Client, pod: Manifest) -> str:
    """Return why a pod would be rejected once its namesake is gone, or an empty string. Raises PodNotChecked."""
    try:
        await client.create(pod, dry_run=True)
    except Conflict:  # the name is checked after all admission
        return ""
    except ApiError as error:
        if isinstance(error, Forbidden) and _LACKS_PERMISSION in error.message:
            raise PodNotChecked from error
        old = await client.get(POD, pod["metadata"]["namespace"], pod["metadata"]["name"])
        if old is None or not fits_in_place_of(msgspec.json.decode(old), error.message):
            return error.message[:MAX_MESSAGE_LENGTH]
    return ""


def describe_rejection(resource: CustomResource, pod: Manifest, cause: str) -> Failure:
    """Return the failure of a rollout whose new pod is rejected."""
    stateful_set = pod["metadata"]["ownerReferences"][0]["name"]
    message = f"Not restarting the pods of StatefulSet {stateful_set}, because the new ones would be rejected: {cause}"
    remedy = remedy_for(cause, resource.kind.container_resources.get(STATEFUL_SET.kind, ""))
    return Failure(FAILED_CREATE, message, remedy, denied=True)


def _manifest_of(live: StatefulSet) -> Manifest:
    metadata = {"name": live.metadata.name, "namespace": live.metadata.namespace}
    return {"metadata": metadata, "spec": msgspec.json.decode(msgspec.json.encode(live.spec))}
