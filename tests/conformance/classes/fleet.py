"""Several clusters of one class, under an operator that can be killed after each write."""

import asyncio
import logging
from contextlib import ExitStack, contextmanager

from common.keys import user_keys
from common.kube.resource import POD
from common.testing.conformance.user import User
from common.testing.kubernetes.cluster import FakeKubernetes
from common.testing.kubernetes.documents import at, condition_of, merged, name_of
from common.testing.kubernetes.kubelet import is_job_pod
from common.testing.kubernetes.manager import FakeManager
from common.testing.kubernetes.pods import ProcessExit
from common.workload.names import INSTANCE_LABEL
from tests.conformance.verdicts.clusters import APPLICATIONS

CLASS = "standard"
WAVES = {"dev": "c", "staging": "b", "remaining": "a"}
"""The cluster of each wave. By name alone, their order would be the opposite."""
SOAK_SECONDS = 60
TICK_SECONDS = 4


class Fleet:
    """The class's defaults are the spec of the adapter's manifest, without its schedules and shards."""

    def __init__(self, application, adapter):
        self.application = application
        self.adapter = adapter
        self.kubernetes = kubernetes = adapter.kubernetes
        self.api = kubernetes.api
        kubernetes.kubelet.processes = adapter
        adapter.application.operator()  # declares its kinds
        adapter.user = User(kubernetes, None, adapter.manifest(), adapter.fields)
        self.resource = adapter.user.resource
        self.class_resource = adapter.application.cluster_class.resource
        self.old, self.new, self.newer = (version.removeprefix("v") for version in adapter.versions)
        self.crashing = set()
        """The versions that do not start."""
        self.started = []
        """The cluster, the version and the time of each member that was created."""
        self.kills_operator = False
        self.kills = 0
        self.writes = []
        self._defaults = merged(adapter.user.manifest["spec"], {"snapshots": None, "shards": None})
        self._start_member = adapter.start
        adapter.start = self._start
        self.api.listeners.append(self._on_change)
        self._start_operator()

    def _start(self, pod):
        if self.adapter.version_of(pod) in self.crashing:
            raise ProcessExit("cannot start")
        self._start_member(pod)

    def _on_change(self, change):
        if change.actor == "operator":
            self.writes.append(change)
        if change.resource == POD and change.old is None and not is_job_pod(change.new):
            version = change.new["spec"]["containers"][0]["image"].rpartition(":")[2].removeprefix("v")
            self.started.append((change.new["metadata"]["labels"][INSTANCE_LABEL], version, self.kubernetes.now))

    def _start_operator(self):
        manager = self.manager = FakeManager(self.kubernetes, self.adapter.operator(), self.adapter.poll_seconds)
        transport = manager.world.lookup._client._transport
        send = transport.request

        async def request(*args, **options):
            if self.manager is manager:
                writes = len(self.writes)
                response = await send(*args, **options)
                if self.manager is manager and not (self.kills_operator and len(self.writes) > writes):
                    return response
                self._kill_operator(manager)
            return await asyncio.Future()  # a dead process gets no response

        transport.request = request

    def _kill_operator(self, manager):
        if self.manager is manager:
            assert not manager.errors
            self.api.listeners.remove(manager._send)
            manager._task.cancel()
            self.manager = None
            self.kills += 1
            self.kubernetes.loop.call_later(1, self._start_operator)

    def wait(self, until, seconds=3600):
        deadline = self.kubernetes.now + seconds
        while not until():
            assert self.kubernetes.now < deadline, (self.rolled_out, self.rollout)
            self.kubernetes.loop.advance(TICK_SECONDS)
            self.adapter.tick()
            self.kubernetes.sync()
            for error in self.manager.errors if self.manager else ():
                raise error

    def idle(self, seconds):
        end = self.kubernetes.now + seconds
        self.wait(lambda: self.kubernetes.now >= end, 2 * seconds)

    def reach(self, reason):
        generation = self.cluster_class["metadata"]["generation"]
        self.wait(
            lambda: (self.rolled_out.get("reason"), self.rolled_out.get("observedGeneration")) == (reason, generation)
        )

    def class_manifest(self, version, defaults=None, **rollout):
        spec = merged(self._defaults, {"version": self.spelled(version), **(defaults or {})})
        waves = [{"name": name, "selector": {"matchLabels": {"stage": name}}} for name in ("dev", "staging")]
        return {
            "apiVersion": self.class_resource.api_version,
            "kind": self.class_resource.kind,
            "metadata": {"name": CLASS},
            "spec": {
                "defaults": {"prometheus": spec} if self.application == "prometheus" else spec,
                "rollout": {"waves": waves, "soak": f"{SOAK_SECONDS}s", "progressDeadline": "5m", **rollout},
            },
        }

    def spelled(self, version):
        return f"v{version}" if self.application == "prometheus" else version

    def set_version(self, version, defaults=None, **rollout):
        self.api.apply(self.class_manifest(version, defaults, **rollout), "platform")

    def create(self, name, stage, **spec):
        metadata = {"name": name, "labels": {"stage": stage}}
        if self.application == "prometheus":
            metadata["annotations"] = {user_keys.CLASS: CLASS}
        else:
            spec["className"] = CLASS
        self.api.create({"metadata": metadata, "spec": spec}, self.resource)

    def start(self, waves=WAVES, defaults=None):
        self.set_version(self.old, defaults)
        for stage, name in waves.items():
            self.create(name, stage)
        self.wait(lambda: self.rollout.get("progress") == f"{len(waves)}/{len(waves)}")
        self.started.clear()

    @property
    def cluster_class(self):
        return self.api.require(self.class_resource, CLASS)

    @property
    def rollout(self):
        return at(self.cluster_class, "status", "rollout") or {}

    @property
    def rolled_out(self):
        return condition_of(self.cluster_class, "RolledOut")

    def cluster(self, name):
        return self.api.require(self.resource, name)

    def versions(self):
        """Return the versions of the ready members, by cluster."""
        found = {name_of(cluster): set() for cluster in self.api.all(self.resource)}
        for pod in self.kubernetes.pods.values():
            if pod.ready and not is_job_pod(pod.manifest):
                found[self.adapter.cluster_of(pod)].add(self.adapter.version_of(pod))
        return found


@contextmanager
def open_fleet(application):
    kubernetes = FakeKubernetes()
    with ExitStack() as stack:
        stack.callback(kubernetes.loop.shut_down)
        stack.callback(logging.disable, logging.root.manager.disable)
        logging.disable(logging.WARNING)
        adapter = APPLICATIONS[application][0](kubernetes)
        stack.enter_context(adapter.connected())
        yield Fleet(application, adapter)
