"""A resource of any kind of server whose objects exist, with the records that the core keeps on it."""

import asyncio

from msgspec.structs import replace

from common.control.key import Key
from common.control.spec import accepted_spec
from common.kube.resource import POD, PVC, STATEFUL_SET
from tests.support.prom.observations import NAMESPACE, Cluster, applied, resource

STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
CLOSED = {"triad.dev/maintenance-windows": '[{schedule: "0 2 * * sat", duration: 4h}]'}
"""The clock of a `Cluster` starts on Friday, 2027-01-15, at 08:00 UTC."""
NO_BUDGET = {"triad.dev/disruption-budget": "false"}
UNTIL_OPEN_SECONDS = 18 * 3600
SPECS = {
    "Prometheus": {"serviceMonitorSelector": {}},
    "PrometheusAgent": {"serviceMonitorSelector": {}},
    "Alertmanager": {},
    "ThanosRuler": {"ruleSelector": {}, "queryEndpoints": ["http://query:9090"]},
}


def storage(size="1Gi", storage_class="standard", **fields):
    """Return `spec.storage`. The fields are those of a PVC's spec."""
    spec = {"storageClassName": storage_class, "resources": {"requests": {"storage": size}}, **fields}
    return {"volumeClaimTemplate": {"spec": spec}}


class Deployed(Cluster):
    """The resource `x` with two ready replicas, each on a PVC."""

    def __init__(self, kind="Prometheus", *, annotations=(), **spec):
        super().__init__()
        self.kind, self.key = kind, Key(self._kinds[kind].key, NAMESPACE, "x")
        self.spec = {**SPECS[kind], "replicas": 2, "storage": STORAGE, **spec}
        self.annotations = dict(annotations)
        self.status = {}
        self.generation = 0
        self.stateful_sets = {}
        self.pods = {}
        self.pvcs = {}
        self.edit()
        for manifest in applied(self.settle("x", kind)):
            if manifest["kind"] == "StatefulSet":
                self._start(manifest)
        self.name = next(iter(self.stateful_sets), "")

    def next_plan(self):
        return self.plan("x", kind=self.kind)

    def plan_with(self, **fields):
        """Return the plan for the observation with these fields, which the caches do not hold."""
        observed = asyncio.run(self.operator.observe(self.key, self.world.resource(self.key), self.world))
        return self.operator.analyze(replace(observed, **fields))

    def edit(self, **spec):
        self.spec |= spec
        self.generation += 1
        self.write_resource()
        return self.next_plan()

    def annotate(self, annotations):
        """Set annotations of the resource. None removes one."""
        self.annotations = {k: v for k, v in (self.annotations | annotations).items() if v is not None}
        self.write_resource()
        return self.next_plan()

    def write_resource(self):
        manifest = resource(self.kind, "x", self.spec)
        manifest["metadata"] |= {"annotations": self.annotations, "generation": self.generation}
        self.put({**manifest, "status": self.status})

    def accept(self):
        """Record the spec, as the core does."""
        found = self.world.resource(self.key)
        encoded = accepted_spec.spec_to_store(found)
        self.annotations[accepted_spec.ACCEPTED_SPEC_ANNOTATION] = encoded
        self.status = accepted_spec.status_with_spec(found, self.status, encoded, self.time)
        self.write_resource()

    def change_stateful_set(self, name=None, *, annotations=(), spec=(), status=()):
        live = self.stateful_sets[name or self.name]
        live["metadata"]["annotations"].update(annotations)
        live["spec"].update(spec)
        live["status"].update(status)
        self.put(live)

    def crash(self, pod):
        waiting = {"name": "server", "state": {"waiting": {"reason": "CrashLoopBackOff"}}}
        self.put({**self.pods[pod], "status": {"phase": "Running", "containerStatuses": [waiting]}})

    def remove_pod(self, pod):
        self.world.store(POD).discard(NAMESPACE, pod)

    def orphan_pods(self):
        self.world.store(STATEFUL_SET).discard(NAMESPACE, self.name)

    def delete_pvc(self, pod=None):
        """Delete a PVC and return its name. It stays Terminating because its pod uses it."""
        pvc = self.pvcs[pod or f"{self.name}-1"]
        self.put({**pvc, "metadata": {**pvc["metadata"], "deletionTimestamp": "2026-01-01T00:00:00Z"}})
        return pvc["metadata"]["name"]

    def remove_pvc(self, name):
        self.world.store(PVC).discard(NAMESPACE, name)

    def _start(self, manifest):
        name = manifest["metadata"]["name"]
        spec = manifest["spec"]
        counts = dict.fromkeys(("replicas", "updatedReplicas", "availableReplicas"), spec["replicas"])
        self.stateful_sets[name] = {**manifest, "metadata": {**manifest["metadata"], "uid": name}, "status": counts}
        self.put(self.stateful_sets[name])
        for pod in (f"{name}-{ordinal}" for ordinal in range(spec["replicas"])):
            status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
            labels = spec["template"]["metadata"]["labels"]
            volume = spec["volumeClaimTemplates"][0]["metadata"]["name"]
            pvc = f"{volume}-{pod}"
            data = {"name": volume, "persistentVolumeClaim": {"claimName": pvc}}
            pod_spec = spec["template"]["spec"] | {"volumes": [data, *spec["template"]["spec"]["volumes"]]}
            self.pods[pod] = _object("Pod", pod, labels) | {"spec": pod_spec, "status": status}
            owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "uid": name, "controller": True}
            self.pods[pod]["metadata"]["ownerReferences"] = [owner]
            self.put(self.pods[pod])
            self.pvcs[pod] = _object("PersistentVolumeClaim", pvc, spec["selector"]["matchLabels"])
            self.pvcs[pod]["metadata"]["annotations"] = spec["volumeClaimTemplates"][0]["metadata"].get(
                "annotations", {}
            )
            claim = spec["volumeClaimTemplates"][0]["spec"]
            self.pvcs[pod]["spec"] = {"storageClassName": "standard", **claim, "volumeName": f"pv-{pod}"}
            self.pvcs[pod]["status"] = {"phase": "Bound", "capacity": claim["resources"]["requests"]}
            self.put(self.pvcs[pod])


def _object(kind, name, labels):
    metadata = {"name": name, "namespace": NAMESPACE, "uid": f"uid-{name}", "labels": labels}
    return {"apiVersion": "v1", "kind": kind, "metadata": metadata}


def condition(plan, type_):
    return next(item for item in plan.conditions if item.type == type_)


def actions(plan, *types):
    return [step.action for step in plan.steps if isinstance(step.action, types)]
