"""An API server in memory for the backup commands. It runs each Job's real program as a process on this machine."""

import json
import subprocess
import sys
import uuid
from collections import Counter
from pathlib import Path

from common.cli.api import Api
from common.cli.main import triad
from common.cli.session import Session
from common.features.backups.workloads.arguments import S3_CREDENTIALS_DIRECTORY
from common.kube.config import ClientConfig
from common.kube.errors import Forbidden, NotFound
from common.kube.resource import JOB, POD

ROOT = Path(__file__).parents[3]
_WITH_ROOT_CA = """
import pathlib, runpy, sys
from common.features.backups.lineage import site
site.ROOT_CA_FILE = pathlib.Path(sys.argv.pop(1))
runpy.run_module(sys.argv.pop(1), run_name="__main__")
"""


class LocalJobs(Api):
    """`mounts` has the folder of each Secret and PVC, by its namespace and name."""

    def __init__(self, folder):
        super().__init__(ClientConfig(server="https://127.0.0.1:1"), None)
        self.objects = []
        self.mounts = {}
        self.forbidden = set()
        """The plurals that the user may not list in all namespaces."""
        self.lists = Counter()
        self.started = []
        """The arguments of each Job."""
        self.before_job = lambda arguments: None
        self._folder = folder
        self._logs = {}
        self._root_ca = folder / "root-ca.crt"
        self._root_ca.write_text("this site")

    def add(self, kind, name, spec, *, namespace="default", uid="", status=None, api_version="data.triad.dev/v1"):
        metadata = {"name": name, "namespace": namespace, "uid": uid or str(uuid.uuid4())}
        metadata["creationTimestamp"] = "2026-01-01T00:00:00Z"
        added = {"apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec, "status": status or {}}
        self.objects.append(added)
        return added

    def mount(self, kind, name, folder, namespace="default"):
        self.add(kind, name, {}, namespace=namespace, api_version="v1")
        self.mounts[namespace, name] = folder

    def triad(self, *arguments):
        """Run a command in the namespace `default`, and return its exit code."""
        session = Session()
        vars(session).update(api=self, access=self.access)
        with triad.make_context("triad", ["-n", "default", *arguments], obj=session) as context:
            return triad.invoke(context)

    def run(self, *arguments):
        """Run a program as a pod of this Kubernetes cluster. Return the process and its termination message."""
        message = self._folder / f"termination-{uuid.uuid4().hex}"
        command = [sys.executable, "-c", _WITH_ROOT_CA, self._root_ca, *arguments, f"--termination-log={message}"]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, timeout=300, check=False)
        assert message.exists(), done.stderr.decode()
        return done, message.read_text()

    def get(self, resource, namespace, name):
        return next((one for one in self._of(resource, namespace) if one["metadata"]["name"] == name), None)

    def list_(self, resource, namespace, labels="", fields=""):
        self.lists[resource.plural, resource.group] += 1
        if namespace is None and resource.plural in self.forbidden:
            raise Forbidden(403, "Forbidden", f"{resource.plural} is forbidden at the cluster scope")
        found = self._of(resource, namespace)
        return [pod for pod in found if labels.endswith(f"={pod['metadata']['name']}")] if resource == POD else found

    def create(self, resource, manifest, *, dry_run=False):
        assert resource == JOB
        name, namespace = manifest["metadata"]["name"], manifest["metadata"]["namespace"]
        pod = manifest["spec"]["template"]["spec"]
        (container,) = pod["containers"]
        self.started.append(container["args"])
        self.before_job(container["args"])
        done, message = self.run(*(self._localize(argument, pod, namespace) for argument in container["args"]))
        self._logs[name] = done.stdout + done.stderr
        state = {"terminated": {"exitCode": done.returncode, "message": message}}
        statuses = {"containerStatuses": [{"name": container["name"], "state": state}]}
        self.add("Pod", name, {}, namespace=namespace, status=statuses, api_version="v1")
        return self.add("Job", name, manifest["spec"], namespace=namespace, api_version="batch/v1")

    def delete(self, resource, namespace, name, uid):
        for one in (*self._of(JOB, namespace), *self._of(POD, namespace)):
            if one["metadata"]["name"] == name:
                self.objects.remove(one)

    def request(self, method, path, body=None, **_):
        if path.endswith("/log"):
            return self._logs[path.split("/")[-2]]
        if path == "/apis":
            return json.dumps({"groups": []}).encode()
        raise NotFound(404, "NotFound", path)

    def _of(self, resource, namespace):
        kind = (resource.api_version, resource.kind)
        found = [one for one in list(self.objects) if (one["apiVersion"], one["kind"]) == kind]
        return [one for one in found if namespace in (None, one["metadata"]["namespace"])]

    def _localize(self, argument, pod, namespace):
        option, _, value = argument.partition("=")
        if option == "--directory":
            return f"{option}={self.mounts[namespace, Path(value).name]}"
        if option == "--target":
            target = json.loads(value)
            return f"{option}={json.dumps(target | {'directory': str(self.mounts[namespace, target['bucket']])})}"
        if value == S3_CREDENTIALS_DIRECTORY:
            (secret,) = (volume["secret"]["secretName"] for volume in pod["volumes"] if "secret" in volume)
            return f"{option}={self.mounts[namespace, secret]}"
        return argument
