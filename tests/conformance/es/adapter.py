"""Connects the conformance suite to the Elasticsearch operator and to fake nodes."""

from collections import defaultdict
from dataclasses import replace

from common.kube.resource import JOB, PVC
from common.operations.table import Caveat
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.conformance.copy_actions import copy_actions
from common.testing.conformance.rehearsal_actions import rehearsal_actions
from common.testing.conformance.violations import Check
from common.testing.kubernetes.documents import at, condition_of, name_of
from common.testing.kubernetes.jobs import outcome_of
from common.workload.names import INSTANCE_LABEL
from es_operator.backup.objects import VERIFICATION_LABEL
from es_operator.cli import APPLICATION
from es_operator.restore.objects import RESTORE_LABEL
from tests.conformance.es import jobs
from tests.conformance.es.actions import KEYS, own_actions
from tests.conformance.es.nodes import Nodes, connected
from tests.support.es.sources import secret

NODE_SET = ("spec", "nodeSets", 0)
REMEDY_SECONDS = 10.0


class ElasticsearchAdapter(ConformanceAdapter):
    """Three nodes with all roles and TLS. The first upgrade is a minor one, which takes a snapshot first."""

    application = APPLICATION
    versions = ("8.18.0", "8.19.4", "8.19.9")
    sizes = (2, 3, 4, 5)
    fields = ConformanceAdapter.fields | {
        "size": (*NODE_SET, "count"),
        "restart": ("spec", "restartedAt"),
        "storage-class": (*NODE_SET, "storage", "storageClassName"),
        "storage-size": (*NODE_SET, "storage", "size"),
        "cpu": (*NODE_SET, "resources", "requests", "cpu"),
        "pod-labels": (*NODE_SET, "podTemplate", "metadata", "labels"),
    }

    def __init__(self, kubernetes):
        super().__init__(kubernetes)
        self.clusters = defaultdict(lambda: Nodes(kubernetes))
        """The nodes of each cluster, by its name."""
        self.nodes = self.clusters[jobs.NAME]
        self.jobs = jobs.Jobs(self.clusters)

    def manifest(self):
        self.api.create(secret("backups", {}, KEYS))
        storage = {"size": "10Gi", "storageClassName": "standard", "whenDeleted": "Retain"}
        destination = {"bucket": "backups", "secretName": "backups"}
        return {
            "apiVersion": "data.triad.dev/v1",
            "kind": "ElasticsearchCluster",
            "metadata": {"name": "db"},
            "spec": {
                "version": self.versions[0],
                "nodeSets": [{"name": "all", "count": 3, "roles": ["master", "data", "ingest"], "storage": storage}],
                "snapshots": [{"name": "regular", "schedule": self.schedule, "destination": destination}],
            },
        }

    def actions(self):
        actions = super().actions() | own_actions() | rehearsal_actions(self) | copy_actions(self)
        delete_pvc = actions["delete-pvc"].request

        def delete_spare_pvc(user):
            if len(self.nodes.es.votes) > 1:  # of two masters only one votes, and its volume is the cluster
                delete_pvc(user)

        actions["delete-pvc"] = replace(actions["delete-pvc"], request=delete_spare_pvc)
        actions["scale-down"] = replace(actions["scale-down"], under_way=lambda _: any(self.nodes.es.excluded))
        return actions

    def remedy(self, user):
        if condition_of(user.cluster, "Stalled").get("reason") == "NothingToFormFrom":
            self.api.delete(user.resource, user.name)
            for pvc in self.api.all(PVC):
                self.api.delete(PVC, name_of(pvc))
            user.session.wait(REMEDY_SECONDS)
            user.submit()
            return True
        if self._has_lost_its_move():
            desired = user.get("storage-class")
            classes = {pvc["spec"]["storageClassName"] for pvc in self.api.all(PVC)}
            user.set("storage-class", min(classes - {desired}))
            user.session.wait(REMEDY_SECONDS)
            user.set("storage-class", desired)
            return True
        return False

    def tolerates(self, check, subject):
        message = at(self.api.get(APPLICATION.rehearsal.resource, subject), "status", "message") or ""
        return Caveat.REFUSED_SETTING if check is Check.RUN_FAILED and "[no.such.setting]" in message else ""

    def _has_lost_its_move(self):
        reason = condition_of(self.user.cluster, "StorageAsAsked").get("reason")
        return self.user.did("recreate") and reason == "StorageClassStays"

    def connected(self):
        return connected(self.kubernetes, self.nodes_of)

    def nodes_of(self, pod):
        return self.clusters[self.cluster_of(pod)]

    def start(self, pod):
        self.nodes_of(pod).start(pod)

    def stop(self, pod):
        self.nodes_of(pod).stop(pod)

    def tick(self):
        for nodes in self.clusters.values():
            nodes.tick()

    def run_job(self, pod):
        return self.jobs.run(pod)

    def write(self, value):
        if self.read() is None:
            return False
        self.nodes.es.write(self.nodes.es.shards[0])
        self.nodes.documents.add(value)
        return True

    def read(self):
        return self.read_copy(self.user.name)

    def read_copy(self, cluster):
        nodes = self.clusters[cluster]
        shards = nodes.es.shards
        return nodes.documents if shards and shards[0].started and nodes.responds(f"{cluster}-es") else None

    def stored_snapshots(self):
        return self.jobs.bucket.values()

    def writes_to_bucket(self, pod):
        """A restore registers its repository as read-only."""
        return pod.container["name"] == "snapshot"

    def is_snapshot(self, job):
        return super().is_snapshot(job) and VERIFICATION_LABEL not in job["metadata"]["labels"]

    def running_restores(self):
        running = (
            job
            for job in self.api.all(JOB)
            if not outcome_of(job) and job["metadata"]["labels"][INSTANCE_LABEL] == self.user.name
        )
        return [name_of(job) for job in running if RESTORE_LABEL in job["metadata"]["labels"]]
