"""The real source and kustomize controllers of Flux. They install triad from its kustomize bases."""

import subprocess

import yaml

from deploy.install.waiting import State
from deploy.local.tools import tool
from tests.gitops.repository import documented
from tests.support.controllers import Controllers
from tests.support.ports import free_port
from tests.support.servers import program

API = "kustomize.toolkit.fluxcd.io/v1"
NAMESPACE = "flux-system"
INTERVAL = "20s"


class Flux(Controllers):
    namespace = NAMESPACE
    own_resources = frozenset({"kustomizations", "gitrepositories"})

    def run(self):
        export = [tool("flux"), "install", "--export", "--components=source-controller,kustomize-controller"]
        exported = yaml.safe_load_all(subprocess.check_output(export))
        self.install(m for m in exported if m and m["kind"] == "CustomResourceDefinition")
        storage = f"127.0.0.1:{free_port()}"
        artifacts = [f"--storage-path={self.folder}", f"--storage-addr={storage}", f"--storage-adv-addr={storage}"]
        for name, flags in (("source-controller", artifacts), ("kustomize-controller", ["--requeue-dependency=5s"])):
            port = free_port()
            command = [program("flux", name), f"--health-addr=127.0.0.1:{port}", "--metrics-addr=0", *flags]
            self.start(name, command, port, RUNTIME_NAMESPACE=NAMESPACE)

    def follow(self, repository):
        """Apply the documented objects, with this repository and a short interval."""
        sources = documented("GitRepository")
        sources["config"]["spec"]["url"] = repository.url
        for manifest in (*sources.values(), *documented("Kustomization").values()):
            manifest["spec"]["interval"] = INTERVAL
            self.cluster.apply(manifest, NAMESPACE)

    def state(self, commit):
        """Each of its checks sets Ready to Unknown for a moment, so the result of the last one counts."""
        statuses = [
            self.cluster.get(API, "Kustomization", NAMESPACE, n).get("status", {}) for n in ("triad", "databases")
        ]
        conditions = [c for status in statuses for c in status.get("conditions", ())]
        applied = all(status.get("lastAppliedRevision", "").endswith(commit) for status in statuses)
        failed = [c for c in conditions if c["status"] == "False" and c["reason"] != "DependencyNotReady"]
        healthy = sum((c["type"], c["status"]) == ("Healthy", "True") for c in conditions) == len(statuses)
        return State(applied and healthy and not failed, "; ".join(f"{c['type']}: {c['message']}" for c in conditions))
