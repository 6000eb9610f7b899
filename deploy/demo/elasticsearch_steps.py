"""The Elasticsearch steps of the full demo: scheduled snapshots, a scale-down, a major upgrade and a restore.

A client indexes documents throughout. The last step compares the document counts of the cluster and its copy.
"""

from __future__ import annotations

from collections.abc import Callable

from deploy.demo import on_demand
from deploy.demo.applications import Elasticsearch
from deploy.demo.client import Client
from deploy.demo.waiting import Wait
from deploy.install.images import make_images
from deploy.install.waiting import State

INDEX = "orders"
SNAPSHOT = "before-the-copy"
COPY = "example-copy"
TARGET_VERSION = "9.2.0"
SNAPSHOTS = {
    "scheduler-enabled": True,
    "repo-endpoint": "http://s3.kube-system.svc:7070",
    "repo-authentication": {"access-key": "triad-local", "secret-key": "triad-local-secret"},
}
NODE = {
    "name": "all",
    "count": 1,
    "heap": "256m",
    "resources": {"requests": {"memory": "512Mi", "cpu": "50m"}, "limits": {"memory": "768Mi"}},
    "storage": {"size": "1Gi"},
}


class ElasticsearchSteps:
    """Steps for the legacy example cluster. Each returns the seconds that it took."""

    def __init__(self, elasticsearch: Elasticsearch, say: Callable[[str], None], settle: Wait) -> None:
        self.elasticsearch = elasticsearch
        self.client = Client(self._index)
        self._copy = Elasticsearch(
            elasticsearch.cluster, on_demand.API, elasticsearch.kind, elasticsearch.namespace, COPY
        )
        self._say = say
        self._settle = settle

    def enable_schedule(self) -> dict[str, float]:
        """Enable the snapshot schedule of the example, and start the client."""
        spec = self.elasticsearch.resource()["spec"]["snapshot"]
        self._say(f"  {self.title}: {spec['cron-schedule']} into the bucket {spec['bucket-name']}")
        self.elasticsearch.edit({"snapshot": SNAPSHOTS})
        self.client.start()
        return self._settle({self.title: self._repository_verified})

    def scale_down(self) -> dict[str, float]:
        """Remove nodes. The operator drains their shards first."""
        patch, description = self.elasticsearch.scale_down_patch(self.elasticsearch.resource()["spec"])
        self._say(f"  {self.title}: {description}")
        self.elasticsearch.edit(patch)
        return self._settle({self.title: self.elasticsearch.state})

    def upgrade(self) -> dict[str, float]:
        """Upgrade to the next major version. The operator takes a snapshot and then restarts one node at a time."""
        image = self.elasticsearch.resource()["spec"]["elastic-search-image"]
        make_images(self.elasticsearch.cluster.kubeconfig, f"elasticsearch-{TARGET_VERSION}")
        name, _, before = image.rpartition(":")
        self._say(f"  {self.title}: {before} to {TARGET_VERSION}")
        self.client.reset_longest_gap()
        self.elasticsearch.edit({"elastic-search-image": f"{name}:{TARGET_VERSION}"})
        took = self._settle({self.title: self._upgraded})
        self._say(f"  longest time without an acknowledged document: {self.client.longest_gap:.1f} s")
        return took

    def wait_for_snapshot(self) -> dict[str, float]:
        """Wait until a scheduled snapshot has succeeded."""
        return self._settle({f"{self.title}, snapshots": self._snapshot_taken})

    def restore(self) -> dict[str, float]:
        """Restore a snapshot into a second cluster, and compare the document counts."""
        self.client.__exit__(None, None, None)
        self._say(f"  ElasticsearchSnapshot {SNAPSHOT}, after {self.client.acknowledged} acknowledged documents")
        on_demand.create(
            self.elasticsearch, "ElasticsearchSnapshot", SNAPSHOT, {"clusterName": self.elasticsearch.name}
        )
        taken = self._settle(
            {"snapshot": lambda: on_demand.succeeded(self.elasticsearch, "ElasticsearchSnapshot", SNAPSHOT)}
        )
        self._say(f"  ElasticsearchRestore {COPY}: snapshot {SNAPSHOT} into a new cluster with that name")
        spec = {
            "clusterName": COPY, "source": {"snapshotName": SNAPSHOT}, "indices": [INDEX],
            "template": {"version": TARGET_VERSION, "nodeSets": [NODE]},
        }  # fmt: skip
        self._delete_restored_index()
        on_demand.create(self.elasticsearch, "ElasticsearchRestore", COPY, spec)
        restored = self._settle({"copy": lambda: on_demand.succeeded(self.elasticsearch, "ElasticsearchRestore", COPY)})
        self._verify_documents()
        return {f"Elasticsearch {COPY}": taken["snapshot"] + restored["copy"]}

    @property
    def title(self) -> str:
        """The row label in the progress table."""
        return self.elasticsearch.title

    def _delete_restored_index(self) -> None:
        """Delete the index from the copy of an earlier run, because a restore never overwrites data."""
        if self._copy.resource()["spec"]:
            self._copy.call("DELETE", f"/{INDEX}")

    def _verify_documents(self) -> None:
        """Raise AssertionError if the document counts differ or an acknowledged document is missing."""
        original = self.elasticsearch.count(INDEX)
        restored = self._copy.count(INDEX)
        self._say(f"  documents: {original} in {self.elasticsearch.name}, {restored} in {COPY}")
        if original != restored or original < self.client.acknowledged:
            raise AssertionError(f"Expected equal document counts of at least {self.client.acknowledged}")

    def _repository_verified(self) -> State:
        conditions = self.elasticsearch.resource().get("status", {}).get("conditions", [])
        found = next((c for c in conditions if c["type"] == "SnapshotsSucceed"), None)
        return State(found is not None and found["status"] == "True", found["message"] if found else "no status yet")

    def _snapshot_taken(self) -> State:
        taken = self.elasticsearch.resource().get("status", {}).get("snapshots", [])
        scheduled = [one for one in taken if one.get("schedule")]
        return State(bool(scheduled), f"{len(scheduled)}, latest: {scheduled[-1]['key']}" if scheduled else "none yet")

    def _upgraded(self) -> State:
        versions = self.elasticsearch.versions()
        health = self.elasticsearch.state()
        done = health.ready and set(versions) == {TARGET_VERSION}
        return State(done, f"{versions.count(TARGET_VERSION)}/{len(versions)} nodes at {TARGET_VERSION}, {health.text}")

    def _index(self, number: int) -> None:
        self.elasticsearch.call("PUT", f"/{INDEX}/_doc/{number}", {"number": number})
