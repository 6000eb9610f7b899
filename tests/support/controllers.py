"""Runs the controllers of other projects as local processes, with the administrator's kubeconfig."""

from contextlib import ExitStack
from pathlib import Path

from deploy.install.waiting import State, eventually
from deploy.local.production import UNRESTRICTED
from tests.support.servers import Process

LOGS = Path(".out")


class Controllers(ExitStack):
    """Stops the processes on exit. Their logs stay in .out/."""

    namespace: str

    def __init__(self, cluster, folder):
        super().__init__()
        self.cluster = cluster
        self.folder = folder
        self._logs = LOGS / self.namespace
        self._logs.mkdir(parents=True, exist_ok=True)
        self._environment = {
            "KUBECONFIG": cluster.kubeconfig,
            "HOME": str(folder),
            "TMPDIR": str(folder),
            "AWS_EC2_METADATA_DISABLED": "true",
        }

    def install(self, manifests):
        """Create the namespace and the objects, each as soon as its kind is served."""
        metadata = {"name": self.namespace, "labels": {UNRESTRICTED: "true"}}
        for manifest in ({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}, *manifests):
            eventually(lambda m=manifest: State(bool(self.cluster.apply(m, self.namespace)), ""), 30, manifest["kind"])

    def start(self, name, command, port, **environment):
        """Start a program, and wait until it listens on `port`."""
        log = self._logs / f"{name}.log"
        log.unlink(missing_ok=True)
        process = Process([str(word) for word in command], port, log, self._environment | environment)
        self.callback(process.stop)
        process.start()
