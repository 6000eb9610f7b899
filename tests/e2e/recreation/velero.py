"""The real Velero server and its S3 plugin. It backs up objects; the volumes are retained, not copied."""

import os
import subprocess

from tests.support.controllers import Controllers
from tests.support.ports import free_port
from tests.support.servers import program

API = "velero.io/v1"
NAMESPACE = "velero"
LABELS = {"app": "velero"}
POD = {"metadata": {"labels": LABELS}, "spec": {"containers": [{"name": "velero", "image": "localhost/velero:local"}]}}
DEPLOYMENT = {
    "apiVersion": "apps/v1",
    "kind": "Deployment",
    "metadata": {"name": "velero"},
    "spec": {"replicas": 0, "selector": {"matchLabels": LABELS}, "template": POD},
}
"""A restore reads the server's image from it."""


class Velero(Controllers):
    namespace = NAMESPACE

    def run(self, bucket):
        self.command("install", "--crds-only")
        address = self.cluster.get("v1", "Service", "kube-system", "s3")["spec"]["clusterIP"]
        location = {
            "provider": "aws",
            "default": True,
            "objectStorage": {"bucket": bucket.name, "prefix": "velero"},
            "config": {"region": "us-east-1", "s3Url": f"http://{address}:7070", "s3ForcePathStyle": "true"},
        }
        storage = {
            "apiVersion": API,
            "kind": "BackupStorageLocation",
            "metadata": {"name": "default"},
            "spec": location,
        }
        self.install([storage, DEPLOYMENT])
        self.callback(self.cluster.delete, "v1", "Namespace", None, NAMESPACE)
        plugin = program("velero", "velero-plugin-for-aws")
        (self.folder / "plugins").mkdir()
        (self.folder / "plugins" / plugin.name).symlink_to(plugin)
        port = free_port()
        listeners = [f"--metrics-address=127.0.0.1:{port}", "--profiler-address=127.0.0.1:0"]
        self.start(
            "server",
            [program("velero", "velero"), "server", f"--plugin-dir={self.folder / 'plugins'}", *listeners],
            port,
            VELERO_NAMESPACE=NAMESPACE,
            AWS_ACCESS_KEY_ID=bucket.keys[0],
            AWS_SECRET_ACCESS_KEY=bucket.keys[1],
        )

    def command(self, *words):
        command = [program("velero", "velero"), f"--kubeconfig={self.cluster.kubeconfig}", *words]
        environment = os.environ | {"HOME": str(self.folder)}
        return subprocess.run(
            command, env=environment, stdout=subprocess.PIPE, text=True, timeout=600, check=True
        ).stdout

    def complete(self, kind, name, *flags):
        """Run a Backup or a Restore, which must finish without errors."""
        self.command(kind.lower(), "create", name, "--wait", *flags)
        status = self.cluster.get(API, kind, NAMESPACE, name)["status"]
        print(kind, status)
        assert status["phase"] == "Completed", self.command(kind.lower(), "describe", name)
