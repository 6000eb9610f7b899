"""Applications that a release creates and the working tree takes over."""

import json
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

import yaml

from common.control.process.installation import HOLDER
from deploy.demo import on_demand
from deploy.demo.applications import Alertmanager
from deploy.demo.tour import SNAPSHOT, TIMEOUT_SECONDS, tours
from deploy.install.cluster import manifests_of
from deploy.install.move import OLD_NAMESPACE
from deploy.install.operators import operators
from deploy.install.waiting import State, eventually
from deploy.local import settings
from tests.upgrade.release import ROOT

# Neither is the default tag, under which the cluster already has an image of the working tree.
OLD_IMAGE = "localhost/triad:previous-release"
NEW_IMAGE = "localhost/triad:working-tree"
NEVER_DUE = f"0 0 1 {(datetime.now(UTC).month + 5) % 12 + 1} *"  # in half a year; the tests start the Jobs
ALERTMANAGER = {  # without a version, so that it runs the release's default
    "apiVersion": "monitoring.coreos.com/v1",
    "kind": "Alertmanager",
    "metadata": {"name": "alerts"},
    "spec": {"replicas": 2},
}
# They outlive the tests, because each keeps connections to pods open, and pytest fails on a leaked socket.
THREADS = ThreadPoolExecutor()


def wait(what, check, *arguments):
    eventually(partial(check, *arguments), TIMEOUT_SECONDS, what)


def released_operators(release):
    return [replace(operator, namespace=OLD_NAMESPACE) if release.in_default else operator for operator in operators()]


def build_image(cluster, tree, image):
    """Build it with the tree's own code and lock file."""
    instance = settings.instance_of(cluster.kubeconfig)
    assert instance, "KUBECONFIG must name a local cluster. Run `make upgrade-test`."
    environment = os.environ | {"CLUSTER": instance.name, "TRIAD_IMAGE": image, "PYTHONPATH": str(tree)}
    subprocess.run([sys.executable, "-m", "deploy.local", "images", "operators"], cwd=tree, env=environment, check=True)


def install_release(cluster, kubectl, tree, release):
    build_image(cluster, tree, OLD_IMAGE)
    for operator in released_operators(release):
        manifests = list(manifests_of(tree / operator.manifest.relative_to(ROOT)))
        (default,) = (image_of(one["spec"]["template"]) for one in manifests if one["kind"] == "Deployment")
        kubectl("apply", "-f", "-", stdin=yaml.safe_dump_all(replace_image(manifests, default, OLD_IMAGE)))
    for operator in released_operators(release):
        wait(operator.deployment, operator.state, cluster)


def upgrade(cluster, kubectl):
    """Run the program of `make install`, and wait until the new operators have taken over every resource."""
    build_image(cluster, ROOT, NEW_IMAGE)
    environment = os.environ | {"KUBECONFIG": cluster.kubeconfig, "IMAGE": NEW_IMAGE}
    subprocess.run([sys.executable, "-m", "deploy.install"], cwd=ROOT, env=environment, check=True)
    assert not any(replace(operator, namespace=OLD_NAMESPACE).pods(cluster) for operator in operators())
    assert {image_of(pod) for operator in operators() for pod in operator.pods(cluster)} == {NEW_IMAGE}

    def taken_over():
        try:
            resources = json.loads(kubectl("get", "triad", "--all-namespaces", "-o=json"))["items"]
        except subprocess.CalledProcessError as error:  # kubectl's discovery cache can predate the CRDs
            print(error.stderr)
            return State(False, error.stderr)
        waiting = [
            f"{one['kind']}/{one['metadata']['name']}"
            for one in resources
            if one["metadata"].get("annotations", {}).get(HOLDER) == f"{OLD_NAMESPACE}/{one['metadata']['uid']}"
            or not all("location" in entry for entry in one.get("status", {}).get("backupSchedules", ()))
        ]
        return State(not waiting, ", ".join(waiting))

    wait("the takeover", taken_over)


def image_of(pod):
    return pod["spec"]["containers"][0]["image"]


def replace_image(manifest, old, new):
    return json.loads(json.dumps(manifest).replace(old, new))


class Scenario:
    """The three applications in one namespace, and a record of their state before the upgrade."""

    def __init__(self, cluster, namespace, bucket, release):
        self.cluster = cluster
        self.namespace = namespace
        self.bucket = bucket
        self.release = release
        self.tours = {tour.application.label: tour for tour in tours(cluster, namespace)}
        self.applications = {name: tour.application for name, tour in self.tours.items()}
        # Its pods keep the init containers of the restore, which run the operator's image.
        self.applications["ephemeral-etcd"] = replace(self.applications["etcd"], name="ephemeral")
        self.applications["alertmanager"] = Alertmanager.of(cluster, ALERTMANAGER, namespace)
        self.streams = {}

    def create(self):
        self.cluster.apply(ALERTMANAGER, self.namespace)
        list(THREADS.map(self._create_with_snapshots, self.tours))
        wait("the Alertmanager", self.applications["alertmanager"].state)

    def record(self):
        self.old_cron_jobs = {name: self.cron_job(name) for name in (*self.tours, "etcd-drill")}
        self.old_workloads = {name: self.workload(name) for name in self.applications}
        self.old_endpoints = {name: self.endpoints(name) for name in self.tours}
        self.old_owners = self.owners()
        self.old_metadata = {name: one.resource()["metadata"] for name, one in self.applications.items()}

    def _create_with_snapshots(self, name):
        tour = self.tours[name]
        self.create_with_schedule(name)
        tour.write()
        tour.snapshot(self.bucket.destination(f"on-demand/{name}"))
        self.run_job(self.cron_job(name))
        if name == "etcd":
            self.restore_ephemeral_etcd(self.applications["ephemeral-etcd"].name, {"snapshotName": SNAPSHOT}, size=3)

    def create_with_schedule(self, name):
        tour = self.tours[name]
        schedule = {"schedule": NEVER_DUE, "destination": self.bucket.destination(f"scheduled/{name}")}
        if name == "etcd":
            schedule |= {"drill": NEVER_DUE} | ({"continuous": True} if self.release.continuous_backup else {})
        if name == "prometheus":
            tour.create(version=self.release.prometheus, enableAdminAPI=True)  # the releases' snapshots need it
            on_demand.create(
                tour.application, "PrometheusSnapshot", "yearly", schedule | {"prometheusName": tour.application.name}
            )
        else:
            tour.create(snapshots=[schedule | {"name": "yearly"}])

    def restore_ephemeral_etcd(self, name, source, size):
        """Restore into a new cluster, and return it once it serves the tour's data."""
        etcd = replace(self.applications["etcd"], name=name)
        version = self.applications["etcd"].resource()["spec"]["version"]
        template = {"size": size, "version": version, "storage": {"ephemeral": True}}
        on_demand.create(etcd, "EtcdRestore", name, {"clusterName": name, "source": source, "template": template})
        wait(f"the restore of {name}", on_demand.succeeded, etcd, "EtcdRestore", name)
        self.tours["etcd"].verify(etcd)
        return etcd

    def owners(self):
        """Each application's Services, ConfigMaps and Secrets, as (kind/name, UID, owner's UID)."""
        kinds = {one.kind for one in self.applications.values()}
        found = set()
        for kind in ("Service", "ConfigMap", "Secret"):
            for metadata in (one["metadata"] for one in self.cluster.list_("v1", kind, self.namespace)):
                owners = (one["uid"] for one in metadata.get("ownerReferences", ()) if one["kind"] in kinds)
                found |= {(f"{kind}/{metadata['name']}", metadata["uid"], owner) for owner in owners}
        return found

    def workload(self, name):
        """Everything that differs if a restart has happened or is pending."""
        application = self.applications[name]
        sets = self.cluster.list_("apps/v1", "StatefulSet", self.namespace, application.selector)
        return {
            "templates": {one["metadata"]["uid"]: one["spec"]["template"] for one in sets},
            "containers": {
                (pod["metadata"]["name"], one["name"]): (pod["metadata"]["uid"], one["restartCount"], one["state"])
                for pod in application.pods()
                for one in pod["status"].get("containerStatuses", ())
            },
        }

    def endpoints(self, name):
        """The EndpointSlices of an application's pods. Any change of one raises its generation."""
        pods = {pod["metadata"]["name"] for pod in self.applications[name].pods()}
        return {
            one["metadata"]["name"]: (one["metadata"]["generation"], one["endpoints"])
            for one in self.cluster.list_("discovery.k8s.io/v1", "EndpointSlice", self.namespace)
            if any(endpoint.get("targetRef", {}).get("name") in pods for endpoint in one["endpoints"] or ())
        }

    def await_reconcile(self, name):
        """Remove status.observedGeneration, which only the operator can write back."""
        application = self.applications[name]
        path = self.cluster.path(application.api_version, application.kind, self.namespace, application.name)
        patch = {"status": {"observedGeneration": None}}
        self.cluster.request("PATCH", f"{path}/status", patch, content_type="application/merge-patch+json")

        def reconciled():
            resource = application.resource()
            status = resource["status"]
            return State(status.get("observedGeneration") == resource["metadata"]["generation"], str(status))

        wait(f"a reconcile of {name}", reconciled)

    def cron_job(self, name, image=OLD_IMAGE):
        """Wait for the CronJob of an application, or of its drill, to exist with this image."""
        prefix = f"scheduled/{name.removesuffix('-drill')}"
        drill = name.endswith("-drill")

        def matching():
            return [
                one
                for one in self.cluster.list_("batch/v1", "CronJob", self.namespace)
                if ("drill" in one["metadata"]["name"]) == drill
                and all(text in json.dumps(one["spec"]) for text in (prefix, image))
            ]

        wait(f"the CronJob of {name}", lambda: State(bool(matching()), f"none with {image}"))
        (found,) = matching()
        return found

    def run_job(self, cron_job):
        """Do what `kubectl create job --from=cronjob/...` does, for a saved CronJob, and require success."""
        owner = {field: cron_job["metadata"][field] for field in ("name", "uid")}
        name = f"{owner['name']}-{os.urandom(3).hex()}"
        template = cron_job["spec"]["jobTemplate"]
        metadata = template["metadata"] | {
            "name": name,
            "annotations": {"cronjob.kubernetes.io/instantiate": "manual"},
            "ownerReferences": [owner | {"apiVersion": "batch/v1", "kind": "CronJob", "controller": True}],
        }
        self.cluster.apply(template | {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata}, self.namespace)

        def succeeded():
            status = self.cluster.get("batch/v1", "Job", self.namespace, name)["status"]
            assert all(one["type"] != "Failed" for one in status.get("conditions", ())), f"Job {name}: {status}"
            return State(bool(status.get("succeeded")), str(status))

        wait(f"Job {name}", succeeded)
