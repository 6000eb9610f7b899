"""A server whose plans are carried out one write at a time, against a model of Kubernetes' controllers.

Each PVC holds a set of samples, and every running pod adds one per tick. The calls of a move run the real code.
"""

import asyncio
import copy
import itertools

import msgspec

from common.control.objects.storage import GrowClaim
from common.control.plan import Apply, Delete
from common.control.spec import accepted_spec
from common.kube.errors import Conflict, Forbidden
from common.kube.resource import resource_of
from prom_operator.server.act.moves import act_on_move
from prom_operator.server.observation import calls
from tests.support.prom.deployed import Deployed
from tests.support.prom.observations import NAMESPACE

PVC = "PersistentVolumeClaim"
READY = {"phase": "Running", "hostIP": "10.0.0.1", "conditions": [{"type": "Ready", "status": "True"}]}


def storage(size="1Gi", storage_class="standard"):
    return {
        "volumeClaimTemplate": {
            "spec": {"storageClassName": storage_class, "resources": {"requests": {"storage": size}}}
        }
    }


def _pvcs_of(pod):
    return {v["name"]: v["persistentVolumeClaim"]["claimName"] for v in pod["spec"]["volumes"]}


class Simulated(Deployed):
    """It is also the API client of the calls."""

    def __init__(self, kind="Prometheus", **spec):
        super().__init__(kind, **{"storage": storage(), **spec})
        self.accept()
        self.objects = {}
        self.data = {}
        self.written = {}
        self.failures = {}
        """The reason with which Jobs fail, by their task."""
        self.may_delete_pvcs = True
        self.last_plan = None
        self._numbers = itertools.count(10**6)
        for pod in self.pods:
            self.remove_pod(pod)
        for manifest in (*self.stateful_sets.values(), *self.pvcs.values()):
            self.write(manifest)
        self.tick()

    def names(self, kind):
        return sorted(name for of, name in self.objects if of == kind)

    def volumes(self):
        specs = (self.objects[PVC, name]["spec"] for name in self.names(PVC))
        return [(spec["resources"]["requests"]["storage"], spec["storageClassName"]) for spec in specs]

    def running(self):
        return [name for name in self.names("Pod") if name in self.written]

    def write(self, manifest):
        found = copy.deepcopy(dict(manifest))
        number = str(next(self._numbers))
        key = found["kind"], found["metadata"]["name"]
        uid = self.objects[key]["metadata"]["uid"] if key in self.objects else f"uid-{number}"
        found["metadata"] |= {"uid": uid, "resourceVersion": number, "namespace": NAMESPACE}
        if found["kind"] == PVC:
            found["status"] = {"phase": "Bound", "capacity": found["spec"]["resources"]["requests"]}
            self.data.setdefault(key[1], set())
        self.objects[key] = found
        self.put(found)
        return found

    def remove(self, kind, name):
        self.world.store(resource_of(self.objects.pop((kind, name)))).discard(NAMESPACE, name)

    def step(self):
        """Carry out a plan up to its first write, as if the operator were then killed. Return whether it wrote."""
        plan = self.last_plan = self.next_plan()
        self.annotations = {k: v for k, v in (self.annotations | dict(plan.annotations)).items() if v is not None}
        self.write_resource()
        if not (plan.provisional or plan.rejects_spec) and accepted_spec.spec_to_store(self.world.resource(self.key)):
            self.accept()
        before = copy.copy(self.objects)
        for step in plan.steps:
            asyncio.run(self._execute(step.action))
            if self.objects != before:
                return True
        return False

    def run(self, until=lambda: False):
        """Reconcile until nothing changes any more, and return the number of rounds."""
        for rounds in range(200):
            if until():
                return rounds
            if not (self.step() | self.tick()) and not self.step():
                return rounds
        raise AssertionError(f"does not converge: {self.last_plan.reasons}")

    def tick(self):
        """Run the controllers once, and check that every sample is on some PVC. Return whether an object changed."""
        before = copy.copy(self.objects)
        for name in self.names(PVC):
            used = any(name in _pvcs_of(self.objects["Pod", pod]).values() for pod in self.names("Pod"))
            if "deletionTimestamp" in self.objects[PVC, name]["metadata"] and not used:
                self.remove(PVC, name)
                del self.data[name]
        for name in self.names("Pod"):
            job = self.objects["Pod", name]["metadata"]["labels"].get("batch.kubernetes.io/job-name")
            if job is not None and ("Job", job) not in self.objects:
                self.remove("Pod", name)
        for name in self.names("Job"):
            self._run_job(self.objects["Job", name])
        for name in self.names("StatefulSet"):
            self._run_stateful_set(self.objects["StatefulSet", name])
        for pod in self.running():
            samples = self.data[_pvcs_of(self.objects["Pod", pod])["data"]]
            assert samples == self.written[pod], f"{pod} runs without some of its samples"
            samples.add(next(self._numbers))
            self.written[pod] = set(samples)
        assert all(samples in self.data.values() for samples in self.written.values()), "samples are lost"
        return self.objects != before

    def _run_stateful_set(self, live):
        name = live["metadata"]["name"]
        spec = live["spec"]
        (claim,) = spec["volumeClaimTemplates"]
        owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "uid": live["metadata"]["uid"]}
        for pod in (f"{name}-{ordinal}" for ordinal in range(spec["replicas"])):
            pvc = f"{claim['metadata']['name']}-{pod}"
            if (PVC, pvc) not in self.objects:
                self.write({**claim, "metadata": {"name": pvc, "labels": spec["selector"]["matchLabels"]}})
            if ("Pod", pod) not in self.objects:
                metadata = {
                    **spec["template"]["metadata"],
                    "name": pod,
                    "ownerReferences": [owner | {"controller": True}],
                }
                volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": pvc}}]
                self.add_pod(metadata, {**spec["template"]["spec"], "volumes": volumes}, READY)
                self.written.setdefault(pod, set())
        for pod in self.running():
            if pod.rpartition("-")[0] == name and int(pod.rpartition("-")[2]) >= spec["replicas"]:
                self.remove("Pod", pod)
        counts = dict.fromkeys(("replicas", "updatedReplicas", "availableReplicas"), spec["replicas"])
        if live.get("status") != counts:
            self.write({**live, "status": counts})

    def add_pod(self, metadata, spec, status):
        self.write({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec, "status": status})

    def _run_job(self, job):
        """A Job takes two ticks. After the first, its target is incomplete."""
        name = job["metadata"]["name"]
        template = job["spec"]["template"]
        task = name.split("-")[-2]
        pvcs = _pvcs_of(template)
        metadata = {"name": name, "labels": {**template["metadata"]["labels"], "batch.kubernetes.io/job-name": name}}
        if "status" not in job:
            self.data[pvcs["target"]] = set()
            self.add_pod(metadata, template["spec"], READY)
            self.write({**job, "status": {"active": 1}})
        elif job["status"].get("active"):
            reason = self.failures.get(task, "")
            if not reason and task != "check":
                self.data[pvcs["target"]] = set(self.data[pvcs["source"]])
            self.add_pod(metadata, template["spec"], {"phase": "Failed" if reason else "Succeeded"})
            end = {"type": "Failed" if reason else "Complete", "status": "True", "reason": reason}
            self.write({**job, "status": {"conditions": [end]}})

    async def _execute(self, action):
        match action:
            case Apply(object={"kind": "StatefulSet" | "Job" as kind, "metadata": {"name": name}} as manifest):
                live = self.objects.get((kind, name))
                if live is None or live["spec"] != manifest["spec"]:
                    self.write(manifest)
            case Delete(kind=kind, name=name, uid=uid):
                await self._delete(kind, name, uid)
            case GrowClaim(claim=name, size=size):
                live = self.objects[PVC, name]
                self.write({**live, "spec": {**live["spec"], "resources": {"requests": {"storage": size}}}})
            case _ if isinstance(action, calls.MoveCall):
                await act_on_move(action, NAMESPACE, self.world, self)

    async def _delete(self, kind, name, uid):
        if kind == PVC and not self.may_delete_pvcs:
            raise Forbidden(403, "Forbidden", "cannot delete")
        if (live := self.objects.get((kind, name))) is None:
            return
        if live["metadata"]["uid"] != uid:
            raise Conflict(409, "Conflict", "the UID differs")
        if kind != PVC:
            self.remove(kind, name)
        elif "deletionTimestamp" not in live["metadata"]:
            self.write({**live, "metadata": {**live["metadata"], "deletionTimestamp": "2027-01-01T00:00:00Z"}})

    async def delete(self, resource, namespace, name, uid):
        await self._delete(resource.kind, name, uid)

    async def create(self, manifest):
        assert (manifest["kind"], manifest["metadata"]["name"]) not in self.objects
        self.write(manifest)

    async def merge_patch(self, resource, namespace, name, patch):
        live = self.objects[resource.kind, name]
        annotations = live["metadata"]["annotations"] | patch["metadata"]["annotations"]
        self.write({**live, "metadata": {**live["metadata"], "annotations": annotations}})

    async def get(self, resource, namespace, name):
        return self.objects.get((resource.kind, name))

    async def get_as(self, resource, namespace, name, type_):
        return msgspec.convert(self.objects.get((resource.kind, name)), type_ | None)

    async def list_(self, resource, namespace, type_):
        return [msgspec.convert(self.objects[resource.kind, name], type_) for name in self.names(resource.kind)], ""
