"""Checks that what `triad plan` predicts is what the operator then does."""

import json
import time
from dataclasses import dataclass, field

import yaml

from deploy.install.cluster import pod_is_ready
from deploy.install.waiting import TIMEOUT_FACTOR

POD_NAME = "statefulset.kubernetes.io/pod-name"
PVC = "PersistentVolumeClaim"
QUIET_SECONDS = 6
QUIET_SECONDS_IF_DIFFERENT = 40  # a slow operator may not have started yet


@dataclass
class Effects:
    """What happened to the StatefulSet pods and the PVCs of a namespace. The lists are in order."""

    restarts: list = field(default_factory=list)
    added: set = field(default_factory=set)
    removed: list = field(default_factory=list)
    deleted_pvcs: set = field(default_factory=set)


class Recorder:
    """Follows the pods and PVCs of a namespace with watches."""

    def __init__(self, cluster, namespace):
        self._cluster = cluster
        self._paths = {kind: cluster.path("v1", kind, namespace) for kind in ("Pod", PVC)}
        self._selectors = {"Pod": {"labelSelector": POD_NAME}, PVC: {}}
        listed = {kind: self._list(kind) for kind in self._paths}
        self._versions = {kind: found["metadata"]["resourceVersion"] for kind, found in listed.items()}
        self._initial = {pod["metadata"]["name"] for pod in listed["Pod"]["items"]}
        self._latest = {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in listed["Pod"]["items"]}
        self._ran = set(self._latest.values())
        self._deleted = {kind: {} for kind in self._paths}

    def _list(self, kind):
        return json.loads(self._cluster.request("GET", self._paths[kind], query=self._selectors[kind]))

    def catch_up(self):
        """Read the events since the last call, which takes two seconds."""
        for kind, path in self._paths.items():
            current = self._list(kind)["metadata"]["resourceVersion"]
            query = {"watch": "1", "timeoutSeconds": "1", "resourceVersion": self._versions[kind]}
            for line in self._cluster.request("GET", path, query={**query, **self._selectors[kind]}).splitlines():
                event = json.loads(line)
                assert event["type"] != "ERROR", event
                meta = event["object"]["metadata"]
                if kind == "Pod":
                    self._latest[meta["name"]] = meta["uid"]
                    self._ran.update([meta["uid"]] if pod_is_ready(event["object"]) else [])
                if event["type"] == "DELETED" or "deletionTimestamp" in meta:
                    self._deleted[kind].setdefault(meta["uid"], meta["name"])
            self._versions[kind] = current

    def effects(self):
        """Return the effects so far. A new pod that is recreated before it was ever ready does not count."""
        deleted = self._deleted["Pod"]
        return Effects(
            restarts=[name for uid, name in deleted.items() if self._latest[name] != uid and uid in self._ran],
            added=self._latest.keys() - self._initial,
            removed=[name for uid, name in deleted.items() if self._latest[name] == uid],
            deleted_pvcs=set(self._deleted[PVC].values()),
        )


@dataclass
class Predictions:
    """`check(manifest, ...)` plans, applies and compares. Keep one cluster in the namespace at a time."""

    triad: object
    cluster: object
    kubectl: object
    namespace: str

    def apply(self, *manifests, flags=(), seconds=400):
        """Apply without a comparison, and wait until the cluster has settled."""
        return self._apply(manifests, flags, seconds, lambda effects: [])

    def check(self, *manifests, flags=(), seconds=400, ordered_removal=True):
        """Return the plan's entry for the last resource, such as `{"restarts": [...], "dataLoss": [...], ...}`.

        `flags` go to `kubectl apply`. Without `ordered_removal`, pods may be removed in any order.
        """
        before = [self._stored(manifest) for manifest in manifests]
        plan = self.triad.json("plan", "-n", self.namespace, "-f", "-", stdin=yaml.safe_dump_all(manifests))
        assert [self._stored(manifest) for manifest in manifests] == before, "plan wrote something"
        assert not any(resource["unknown"] for resource in plan["resources"]), plan
        effects = self._apply(manifests, flags, seconds, lambda seen: differences(plan, seen, ordered_removal))
        assert not differences(plan, effects, ordered_removal), f"{effects}\n{json.dumps(plan, indent=1)}"
        return plan["resources"][-1]

    def _get(self, manifest):
        return self.cluster.get(manifest["apiVersion"], manifest["kind"], self.namespace, manifest["metadata"]["name"])

    def _stored(self, manifest):
        """Return what an apply could change, without the status that the operator keeps writing."""
        found = self._get(manifest)
        if found is None:
            return None
        meta = found["metadata"]
        writers = [
            entry for entry in meta.get("managedFields", ()) if entry["manager"].startswith(("kubectl", "triad-cli"))
        ]
        return meta["uid"], meta.get("generation"), found.get("spec"), found.get("data"), writers

    def _apply(self, manifests, flags, seconds, compare):
        recorder = Recorder(self.cluster, self.namespace)
        self.kubectl("apply", "-n", self.namespace, "-f", "-", *flags, stdin=yaml.safe_dump_all(manifests))
        deadline = time.monotonic() + seconds * TIMEOUT_FACTOR
        effects = None
        since = time.monotonic()
        while True:
            recorder.catch_up()
            unsettled = next(self._unsettled(manifests), None)
            if unsettled or recorder.effects() != effects:
                effects = recorder.effects()
                since = time.monotonic()
            if time.monotonic() - since >= (QUIET_SECONDS_IF_DIFFERENT if compare(effects) else QUIET_SECONDS):
                return effects
            assert time.monotonic() < deadline, f"Not settled: {unsettled}; so far {effects}"

    def _unsettled(self, manifests):
        for found in map(self._get, manifests):
            conditions = {c["type"]: c for c in found.get("status", {}).get("conditions", ())}
            generations = {c.get("observedGeneration") for c in conditions.values()}
            if conditions and found["metadata"]["generation"] not in generations:
                yield f"{found['kind']} has not been reconciled"
            if "Ready" in conditions and conditions["Ready"]["status"] != "True":
                yield conditions["Ready"]
            if "Progressing" in conditions and conditions["Progressing"]["status"] == "True":
                yield conditions["Progressing"]
        stateful_sets = self.cluster.list_("apps/v1", "StatefulSet", self.namespace)
        pods = self.cluster.pods(self.namespace, POD_NAME)
        if not stateful_sets or len(pods) != sum(item["spec"]["replicas"] for item in stateful_sets):
            yield f"{len(pods)} pods exist"
        for item in (*stateful_sets, *pods, *self.cluster.list_("v1", PVC, self.namespace)):
            if "deletionTimestamp" in item["metadata"]:
                yield f"{item['metadata']['name']} is being deleted"
        yield from (f"{pod['metadata']['name']} is not ready" for pod in pods if not pod_is_ready(pod))


def differences(plan, effects, ordered_removal=True):
    """Return how the effects differ from the output of `triad plan -o json`."""
    resources = plan["resources"]
    waves = {}
    for restart in (restart for resource in resources for restart in resource["restarts"]):
        waves.setdefault(restart["wave"], []).append(restart["pod"])
    predicted = [sorted(waves[number]) for number in sorted(waves)]
    remaining = iter(effects.restarts)
    observed = [sorted(pod for _, pod in zip(wave, remaining, strict=False)) for wave in predicted]
    order = list if ordered_removal else sorted
    pairs = {
        "restarts": (predicted, observed + [[pod] for pod in remaining]),
        "added": ({pod for r in resources for pod in r["added"]}, effects.added),
        "removed": (order(pod for r in resources for pod in r["removed"]), order(effects.removed)),
        "deleted PVCs": (
            {x["name"] for r in resources for x in r["dataLoss"] if x["kind"] == PVC},
            effects.deleted_pvcs,
        ),
    }
    return [f"{name}: predicted {one}, observed {other}" for name, (one, other) in pairs.items() if one != other]
