"""The etcd operator on the in-memory cluster, with faults for the copy of a rehearsal."""

import asyncio

from common.kube.resource import BUILT_IN, POD
from common.testing.conformance.user import User
from common.testing.kubernetes.documents import at, condition_of, merged, name_of
from common.testing.kubernetes.manager import FakeManager
from common.testing.kubernetes.pods import ProcessExit
from common.workload.rehearsal_copy import copy_name
from etcd_operator.api import v1, v1_rehearsal, v1_snapshot
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.etcd.members import NAME

CLUSTER = v1.KIND.resource
REHEARSAL = v1_rehearsal.KIND.resource
OLD, NEW = Etcd.versions[:2]
CHECK = {"image": "tests:1", "command": ["run"]}
PHASES = ("Restoring", "Applying", "Verifying", "Checking")


class Stage(Etcd):
    """A one-member cluster, and a rehearsal named `try`."""

    def __init__(self, kubernetes):
        super().__init__(kubernetes)
        kubernetes.kubelet.processes = self
        self.user = User(kubernetes, None, self.manifest(), self.fields)
        self.crashes = {}
        """By version, the output with which the servers of the copy exit."""
        self.check_output = ""
        self.checks = []
        self.kills_operator = lambda change: False
        self.kills = 0
        self.changes = []
        self.api.listeners.append(self.changes.append)
        self.spec = merged(self.manifest()["spec"], {"size": 1, "recovery": None})
        self.start_operator()

    def start_operator(self):
        manager = self.manager = FakeManager(self.kubernetes, self.operator(), self.poll_seconds)
        transport = manager.world.lookup._client._transport
        send = transport.request

        async def request(method, *args, **options):
            if self.manager is manager:
                response = await send(method, *args, **options)
                is_write = method != "GET" and "dryRun" not in str((args, options))
                if not is_write or not self.kills_operator(self.changes[-1]):
                    return response
                self.stop_operator()
                self.kills += 1
                self.kubernetes.loop.call_later(1, self.start_operator)
            return await asyncio.Future()  # a dead process gets no response

        transport.request = request

    def stop_operator(self):
        assert not self.manager.errors
        self.api.listeners.remove(self.manager._send)
        self.manager._task.cancel()
        self.manager = None

    def is_ready(self, pod):
        if self.cluster_of(pod) != NAME and (output := self.crashes.get(self.version_of(pod))):
            self.stop(pod)
            raise ProcessExit(output)
        return super().is_ready(pod)

    def run_job(self, pod):
        return self._check(pod) if pod.container["name"] == "check" else super().run_job(pod)

    def _check(self, pod):
        self.checks.append(pod)
        yield 20
        if self.check_output:
            raise ProcessExit(self.check_output)
        return ""

    def wait(self, until, seconds=1200):
        deadline = self.kubernetes.now + seconds
        while not until():
            assert self.kubernetes.now < deadline, self.status
            self.kubernetes.loop.advance(2)
            self.tick()
            self.kubernetes.sync()
            for error in self.manager.errors if self.manager else ():
                raise error

    def create(self, resource, name, spec, **metadata):
        manifest = {"apiVersion": resource.api_version, "kind": resource.kind, "spec": spec}
        return self.api.create({**manifest, "metadata": {"name": name, **metadata}}, resource)

    def create_original(self):
        self.create(CLUSTER, NAME, self.spec)
        self.wait(lambda: condition_of(self.api.get(CLUSTER, NAME), "Ready").get("status") == "True")
        assert self.write(1)
        self.create(v1_snapshot.KIND.resource, "backup", {"clusterName": NAME})
        self.wait(lambda: at(self.api.get(v1_snapshot.KIND.resource, "backup"), "status", "phase") == "Succeeded")

    def edit_original(self, patch):
        self.spec = merged(self.spec, patch)
        self.api.patch(CLUSTER, NAME, {"spec": patch})

    def rehearse(self, edit=None, **options):
        template = merged(self.spec, {"version": NEW} if edit is None else edit)
        created = self.create(REHEARSAL, "try", {"clusterName": NAME, "template": template, **options})
        self.copy = copy_name(created["metadata"]["uid"])

    @property
    def status(self):
        return at(self.api.get(REHEARSAL, "try"), "status") or {}

    @property
    def steps(self):
        return " ".join(step["result"] for step in self.status["steps"])

    def reach(self, phase):
        self.wait(lambda: self.status.get("phase") == phase and self.api.get(POD, f"{self.copy}-0"))

    def result(self, kept=()):
        """Wait for the end, at which nothing of the copy may be left, and return the reason."""
        self.wait(lambda: self.status.get("phase") in ("Succeeded", "Failed"))
        assert self.leftovers() == list(kept)
        assert len([c for c in self.changes if c.resource == CLUSTER and c.old is None]) <= 2
        return condition_of(self.api.get(REHEARSAL, "try"), "Succeeded")["reason"]

    def leftovers(self):
        names = (name_of(found) for kind in (CLUSTER, *BUILT_IN) for found in self.api.all(kind))
        return [name for name in names if self.copy in name]
