"""The fake StatefulSet and Deployment controllers.

Source: kubernetes/kubernetes, pkg/controller/statefulset/stateful_set_control.go.
"""

from __future__ import annotations

import zlib
from itertools import count, islice

import msgspec

from common.json_types import JsonDict
from common.kube.resource import CONTROLLER_REVISION, DEPLOYMENT, POD, PVC, STATEFUL_SET
from common.testing.kubernetes.api import Api
from common.testing.kubernetes.documents import (
    at,
    condition_of,
    is_terminating,
    merged,
    name_of,
    owners_of,
    reference_to,
)

POD_NAME = "statefulset.kubernetes.io/pod-name"
REVISION = "controller-revision-hash"


def is_ready(pod: JsonDict) -> bool:
    """Whether a pod is Ready and not terminating."""
    return not is_terminating(pod) and condition_of(pod, "Ready").get("status") == "True"


def ordinals_of(stateful_set: JsonDict) -> range:
    """Return the ordinals that should have a pod."""
    start = at(stateful_set, "spec", "ordinals", "start") or 0
    return range(start, start + stateful_set["spec"]["replicas"])


def create_pod(api: Api, owner: JsonDict, template: JsonDict, name: str, labels: dict[str, str]) -> JsonDict:
    """Create a pod from a controller's template."""
    metadata = {"name": name, "labels": labels, "ownerReferences": [reference_to(owner)]}
    return api.create(merged(template, {"metadata": metadata}), POD)


def _revision_name(owner: JsonDict) -> str:
    return f"{name_of(owner)}-{zlib.crc32(msgspec.json.encode(owner['spec']['template'], order='sorted')):08x}"


def _revision_of(pod: JsonDict) -> str:
    return str(pod["metadata"]["labels"].get(REVISION))


def sync_workloads(api: Api) -> None:
    """Take the next step for each StatefulSet and Deployment."""
    for found in api.all(STATEFUL_SET):
        if not is_terminating(found):
            _StatefulSetSync(api, found).run()
    for found in api.all(DEPLOYMENT):
        if not is_terminating(found):
            _sync_deployment(api, found)


class _StatefulSetSync:
    def __init__(self, api: Api, found: JsonDict) -> None:
        self._api = api
        self._set = found
        self._name = name_of(found)
        self._spec = found["spec"]
        self._ordinals = ordinals_of(found)
        self._ordered = self._spec["podManagementPolicy"] == "OrderedReady"
        self._rolls = self._spec["updateStrategy"]["type"] == "RollingUpdate"
        self._partition = self._ordinals.start + (at(self._spec, "updateStrategy", "rollingUpdate", "partition") or 0)
        is_observed = at(found, "status", "observedGeneration") == found["metadata"]["generation"]
        self._update = found["status"]["updateRevision"] if is_observed else _revision_name(found)
        self._current = at(found, "status", "currentRevision") or self._update

    def run(self) -> None:
        if self._api.get(CONTROLLER_REVISION, self._update) is None:
            data = {"spec": {"template": self._spec["template"]}}
            self._api.create({"metadata": {"name": self._update}, "data": data}, CONTROLLER_REVISION)
        self._adopt()
        pods = {int(name_of(pod).rpartition("-")[2]): pod for pod in self._api.owned(POD, self._set)}
        for ordinal, pod in pods.items():
            self._set_claim_owners(ordinal, pod)
        self._report(list(pods.values()))
        if self._scale(pods) and self._rolls:
            self._roll(pods)

    def _adopt(self) -> None:
        selector = self._spec["selector"]["matchLabels"].items()
        for pod in self._api.all(POD):
            owners = owners_of(pod)
            if any(one.get("controller") for one in owners) or is_terminating(pod):
                continue
            if name_of(pod).rpartition("-")[0] == self._name and selector <= pod["metadata"]["labels"].items():
                self._api.set_owners(POD, pod, [*owners, reference_to(self._set)])

    def _scale(self, pods: dict[int, JsonDict]) -> bool:
        """Return whether a rolling update may continue."""
        for ordinal in self._ordinals:
            pod = pods.get(ordinal)
            if pod is None:
                self._create(ordinal)
            elif pod["status"]["phase"] == "Pending":
                self._ensure_claims(ordinal)
            if self._ordered and (pod is None or not is_ready(pod)):
                return False
            if pod is not None and not self._mounts_claims(ordinal, pod):
                self._ensure_claims(ordinal)
                return False  # the API server rejects the update of its volumes, which ends the sync
        for ordinal in sorted(pods.keys() - self._ordinals, reverse=True):
            self._api.delete(POD, name_of(pods[ordinal]))
            if self._ordered:
                return False
        return True

    def _roll(self, pods: dict[int, JsonDict]) -> None:
        for ordinal in reversed(range(self._partition, self._ordinals.stop)):
            pod = pods.get(ordinal)
            if pod is not None and _revision_of(pod) != self._update:
                self._api.delete(POD, name_of(pod))
                return
            if pod is None or not is_ready(pod):
                return

    def _claims(self, ordinal: int) -> dict[str, JsonDict]:
        return {f"{name_of(one)}-{self._name}-{ordinal}": one for one in self._spec.get("volumeClaimTemplates", ())}

    def _mounts_claims(self, ordinal: int, pod: JsonDict) -> bool:
        mounted = {at(volume, "persistentVolumeClaim", "claimName") for volume in pod["spec"].get("volumes", ())}
        return mounted >= self._claims(ordinal).keys()

    def _ensure_claims(self, ordinal: int) -> bool:
        """Return whether a new pod can use them."""
        usable = True
        for name, template in self._claims(ordinal).items():
            pvc = self._api.get(PVC, name)
            if pvc is None:
                metadata = {"name": name, "labels": self._spec["selector"]["matchLabels"]}
                self._api.create(merged(template, {"metadata": metadata}), PVC)
            elif is_terminating(pvc):
                usable = False
        return usable

    def _create(self, ordinal: int) -> None:
        name = f"{self._name}-{ordinal}"
        if self._api.get(POD, name) is not None or not self._ensure_claims(ordinal):
            return
        revision = self._current if self._rolls and ordinal < self._partition else self._update
        template = self._api.require(CONTROLLER_REVISION, revision)["data"]["spec"]["template"]
        claims = {name_of(one): claim for claim, one in self._claims(ordinal).items()}
        volumes = [{"name": volume, "persistentVolumeClaim": {"claimName": claim}} for volume, claim in claims.items()]
        volumes += [one for one in template["spec"].get("volumes", ()) if one["name"] not in claims]
        spec = {"volumes": volumes, "hostname": name, "subdomain": self._spec.get("serviceName")}
        labels = {POD_NAME: name, REVISION: revision, "apps.kubernetes.io/pod-index": str(ordinal)}
        create_pod(self._api, self._set, merged(template, {"spec": spec}), name, labels)

    def _set_claim_owners(self, ordinal: int, pod: JsonDict) -> None:
        policy = self._spec["persistentVolumeClaimRetentionPolicy"]
        owners = []
        if policy["whenScaled"] == "Delete" and ordinal not in self._ordinals:
            owners = [reference_to(pod)]
        elif policy["whenDeleted"] == "Delete":
            owners = [reference_to(self._set)]
        for name in self._claims(ordinal):
            if (pvc := self._api.get(PVC, name)) is not None:
                others = [one for one in owners_of(pvc) if one["kind"] not in (POD.kind, STATEFUL_SET.kind)]
                has_controller = any(one.get("controller") for one in others)
                self._api.set_owners(PVC, pvc, others if has_controller else others + owners)

    def _report(self, pods: list[JsonDict]) -> None:
        revisions = [_revision_of(pod) for pod in pods if not is_terminating(pod)]
        ready = sum(map(is_ready, pods))
        if self._rolls and revisions.count(self._update) == ready == len(pods) == len(self._ordinals):
            self._current = self._update
        status = {
            **_counts(self._set, pods),
            "currentRevision": self._current,
            "updateRevision": self._update,
            "currentReplicas": revisions.count(self._current),
            "updatedReplicas": revisions.count(self._update),
        }
        self._api.set_status(STATEFUL_SET, self._name, status)


def _counts(owner: JsonDict, pods: list[JsonDict]) -> JsonDict:
    ready = sum(map(is_ready, pods))
    generation = owner["metadata"]["generation"]
    return {"observedGeneration": generation, "replicas": len(pods), "readyReplicas": ready, "availableReplicas": ready}


def _sync_deployment(api: Api, deployment: JsonDict) -> None:
    """A Deployment owns its pods without a ReplicaSet, replaces all at once, and waits for none to terminate."""
    prefix = f"{_revision_name(deployment)}-p"
    replicas = deployment["spec"]["replicas"]
    pods = [pod for pod in api.owned(POD, deployment) if not is_terminating(pod)]
    kept = [pod for pod in pods if name_of(pod).startswith(prefix)][:replicas]
    api.set_status(DEPLOYMENT, name_of(deployment), _counts(deployment, pods))
    for pod in pods:
        if pod not in kept:
            api.delete(POD, name_of(pod))
    unused = (name for index in count() if api.get(POD, name := f"{prefix}{index}") is None)
    for name in islice(unused, replicas - len(kept)):
        create_pod(api, deployment, deployment["spec"]["template"], name, {})
