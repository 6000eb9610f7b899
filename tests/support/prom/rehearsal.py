"""The copy of a Prometheus, as a rehearsal would create it, in an in-memory cluster."""

import asyncio
import json
from copy import deepcopy

from common.control.key import Key
from common.features.rehearsal.isolation import Isolation
from common.workload.rehearsal_copy import REHEARSAL_UID, copy_name
from prom_operator.api import v1
from prom_operator.rehearsal.objects import isolate
from prom_operator.rehearsal.observe import current_spec, find_source
from prom_operator.server.calls import CreateRestore
from tests.support.prom.deployed import STORAGE, actions
from tests.support.prom.observations import NAMESPACE, Cluster, find_applied, prometheus, resource

COPY = copy_name("uid-r")
TIME = "2026-01-01T00:00:00Z"
PART = {"key": "k", "time": TIME, "samplesFrom": TIME, "samplesUntil": TIME}


def snapshot(name="nightly", time=TIME, **spec):
    spec = {"prometheusName": "p", "destination": {"bucket": "backups"}, **spec}
    status = {"phase": "Succeeded", "snapshots": [{"key": "k", "time": time}]}
    return resource("PrometheusSnapshot", name, spec) | {"apiVersion": "data.triad.dev/v1", "status": status}


class Rehearsed(Cluster):
    """The Prometheus `p` with a snapshot."""

    def __init__(self, *manifests, **spec):
        self.spec = {"version": "v3.14.0", "serviceMonitorSelector": {}, "storage": STORAGE, **spec}
        super().__init__(prometheus(**self.spec), snapshot(), *manifests)
        self.generation = 0

    def server(self, name=COPY):
        return self.world.resource(Key(v1.KIND.key, NAMESPACE, name))

    def source(self):
        return asyncio.run(find_source(self.server("p"), self.world))

    def copy(self, edit=(), **options):
        """Create or edit the copy, and return its spec."""
        original = self.server("p")
        current = current_spec(original, self.world)
        spec = self.spec | dict(edit)
        options.setdefault("edited", spec)
        isolation = Isolation(original=original, copy_name=COPY, current=current, **options)
        copy = isolate(deepcopy(spec), self.source(), isolation)
        self.unchecked = "\n".join(isolation.unchecked)
        self.generation += 1
        manifest = resource("Prometheus", COPY, copy.spec, **copy.labels)
        annotations = {**copy.annotations, REHEARSAL_UID: "uid-r"}
        manifest["metadata"] |= {"annotations": annotations, "generation": self.generation}
        self.put(manifest)
        return copy.spec

    def restore(self, **status):
        """Create the copy and the restore that it asks for, and return the name of that."""
        self.copy()
        (call,) = actions(self.plan(COPY), CreateRestore)
        manifest = json.loads(call.manifest)
        manifest["metadata"] |= {"uid": "uid-restore", "creationTimestamp": TIME}
        self.put(manifest | {"status": status})
        return manifest["metadata"]["name"]

    def start(self):
        """Return the plan of the restored copy."""
        self.restore(phase="Succeeded", parts=[PART], keys=["k"])
        return self.plan(COPY)


def pod_of(plan):
    return find_applied(plan, "StatefulSet", f"prometheus-{COPY}")["spec"]["template"]
