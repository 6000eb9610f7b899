"""What the scenario needs from an application, and a client that writes to it."""

import asyncio
from abc import ABC, abstractmethod

from deploy.install.waiting import State, eventually
from tests.chaos.writer import Writer

V1 = "data.triad.dev/v1"
SCHEDULE_NAME = "often"
SCHEDULE = "@every 20s"
REQUEST_SECONDS = 4
FINISHED_WITHIN_SECONDS = 300


class Application(ABC):
    """One small deployment. Its client keeps the credentials and the CA that it got at the start."""

    api_version: str
    kind: str
    name: str
    pod_selector: str

    def __init__(self, cluster, namespace, bucket):
        self.cluster = cluster
        self.namespace = namespace
        self.bucket = bucket
        self.finished = {}
        """The final status of each snapshot and restore, by kind and name."""

    @abstractmethod
    def spec(self):
        """The spec of the original manifest."""

    @abstractmethod
    def prepare(self):
        """Deploy, read the credentials, and finish one snapshot and one restore."""

    @abstractmethod
    def log_in(self):
        """Wait until the application is healthy, read its credentials, and connect."""

    @abstractmethod
    def settle(self):
        """Wait until the operator reports the application as healthy."""

    @abstractmethod
    def connect(self):
        """Look up the address, which changes when the Service is re-created, and log in."""

    @abstractmethod
    def write(self, run, number):
        """Return only if the write was acknowledged."""

    @abstractmethod
    def stored(self, run):
        """The numbers that the application has of one run."""

    def schedule_status(self):
        """The status that reports the scheduled snapshots."""
        return self.status(self.kind, self.name, self.api_version)

    def apply_original(self):
        self.apply(self.kind, self.name, self.spec(), self.api_version)

    def apply(self, kind, name, spec, api_version=V1):
        manifest = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}
        self.cluster.apply(manifest, self.namespace)

    def status(self, kind, name, api_version=V1):
        return (self.cluster.get(api_version, kind, self.namespace, name) or {}).get("status", {})

    def run_once(self, kind, name, spec):
        self.apply(kind, name, spec)
        self.finished[kind, name] = self.await_success(kind, name)

    def await_success(self, kind, name):
        def ended():
            status = self.status(kind, name)
            return State(status.get("phase") in ("Succeeded", "Failed"), str(status))

        eventually(ended, FINISHED_WITHIN_SECONDS, f"{kind} {name}")
        status = self.status(kind, name)
        assert status["phase"] == "Succeeded", status
        return status

    def pod_uids(self):
        return {pod["metadata"]["uid"] for pod in self.cluster.pods(self.namespace, self.pod_selector)}


class ApplicationWriter(Writer):
    """Writes the numbers of one run, ten a second."""

    period = 0.1

    def __init__(self, application, run):
        super().__init__()
        self._application = application
        self.name = run

    async def open(self):
        await self.reconnect()

    async def write(self, number):
        await asyncio.to_thread(self._application.write, self.name, number)

    async def reconnect(self):
        await asyncio.to_thread(self._application.connect)

    async def stored(self):
        return await asyncio.to_thread(self._application.stored, self.name)

    async def close(self):
        """The application owns the connection."""
