"""What the fakes of the monitoring.coreos.com kinds share."""

import json
from abc import abstractmethod
from dataclasses import replace
from unittest.mock import patch
from urllib.parse import urlsplit

from common.cli.features.application import RESTARTED_AT
from common.control.admission import OperationType as Type
from common.kube.resource import NODE, POD, PVC, STATEFUL_SET
from common.operations.api import HIBERNATED_ANNOTATION, REBALANCING_ANNOTATION, WINDOWS_ANNOTATION
from common.operations.table import Caveat
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.conformance.user import ANNOTATIONS, UserAction
from common.testing.conformance.violations import Check
from common.testing.kubernetes.documents import condition_of, name_of
from prom_operator.cli import APPLICATION
from prom_operator.operator import operator
from prom_operator.server.volumes.move_observation import staging_name
from tests.conformance.prom.jobs import FakeJobs

CLAIM = ("spec", "storage", "volumeClaimTemplate", "spec")
STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
RELOADER_METRICS = b"""reloader_last_reload_successful 1
reloader_reloads_failed_total 0
reloader_config_apply_operations_total 1
reloader_config_apply_operations_failed_total 0
"""


class Server(ConformanceAdapter):
    application = APPLICATION
    sizes = (1, 2, 3)
    fields = {  # noqa: RUF012
        "size": ("spec", "replicas"),
        "version": ("spec", "version"),
        "restart": ("spec", "podMetadata", "annotations", RESTARTED_AT),
        "storage-class": (*CLAIM, "storageClassName"),
        "storage-size": (*CLAIM, "resources", "requests", "storage"),
        "paused": ("spec", "paused"),
        "hibernated": (*ANNOTATIONS, HIBERNATED_ANNOTATION),
        "windows": (*ANNOTATIONS, WINDOWS_ANNOTATION),
    }

    def __init__(self, kubernetes):
        super().__init__(kubernetes)
        self.jobs = FakeJobs(kubernetes)

    def operator(self):
        return operator()

    def connected(self):
        return patch("prom_operator.server.reloads.observe_reloader._get", self.metrics)

    def actions(self):
        standard = super().actions()
        return standard | {
            "move": replace(standard["move"], under_way=self.is_copying),
            "rotate-ca": "The operator issues no certificates",
            "rebalance": UserAction(self.rebalance, (Type.REBALANCE,), prepare=self.crowd),
        }

    def is_copying(self, user):
        return any("-copy-" in name for name in self.kubernetes.pods)

    def crowd(self, user):
        """Drain all nodes but one."""
        node = self.members()[0].manifest["spec"]["nodeName"]
        others = [name_of(found) for found in self.api.all(NODE) if name_of(found) != node]
        for name in others:
            self.api.patch(NODE, name, {"spec": {"unschedulable": True}})
        self.api.delete(POD, self.members()[1].name)
        user.session.wait(60)
        for name in others:
            self.api.patch(NODE, name, {"spec": {"unschedulable": None}})
        user.session.expect(lambda: "" if condition_of(user.cluster, "Balanced") else "the crowding is not reported")
        user.session.settle()

    def rebalance(self, user):
        user.annotate(REBALANCING_ANNOTATION, "Move")

    def run_job(self, pod):
        return self.jobs.run(pod)

    async def metrics(self, url, max_bytes):
        address = urlsplit(url)
        if (pod := self.kubernetes.pod_at(address.hostname)) is None:
            raise ConnectionRefusedError
        if address.port == 8080:
            return RELOADER_METRICS
        if address.path.startswith("/api/"):
            return json.dumps({"data": self.query(pod, address.path.removeprefix("/api/v1/"))}).encode()
        return self.server_metrics(pod)

    def query(self, pod, path):
        """All samples of a pod belong to one metric."""
        samples = pod.volume.data or ()
        return {
            "status/buildinfo": {"version": self.version_of(pod).removeprefix("v")},
            "status/runtimeinfo": {"startTime": "2026-01-01T00:00:00Z", "reloadConfigSuccess": True},
            "targets": {"activeTargets": self.targets(pod)},
            "rules": {"groups": []},
            "label/__name__/values": ["up"],
            "query_range": {"result": [{"values": [[2, str(len(samples))]]}]},
        }[path]

    def targets(self, pod):
        return [{"scrapePool": "app", "health": "up", "scrapeInterval": "30s"}]

    @abstractmethod
    def server_metrics(self, pod):
        """Return the write counters of a pod."""

    def claims_ready(self, cluster):
        """These kinds have no Ready condition. As with prometheus-operator, the counts show a rollout."""
        conditions = [condition_of(cluster, type_) for type_ in ("Available", "Reconciled")]
        current = all(found.get("observedGeneration") == cluster["metadata"]["generation"] for found in conditions)
        true = all(found.get("status") == "True" or found.get("reason") == "MaintenancePending" for found in conditions)
        spec = self.user.manifest["spec"] | cluster.get("spec", {})  # a class may supply the manifest's values
        desired = spec["replicas"] * spec.get("shards", 1)
        if condition_of(cluster, "FieldsNotActedOn"):
            return False
        return current and true and cluster["status"]["replicas"] == cluster["status"]["updatedReplicas"] == desired

    def remedy(self, user):
        if "storageClassName" not in condition_of(user.cluster, "FieldsNotActedOn").get("message", ""):
            return False
        storage_class = user.get("storage-class")
        user.set("storage-class", None)
        user.session.wait(20)
        user.set("storage-class", storage_class)
        return True

    def retains(self, pvc):
        return not self.user.requested(Type.VOLUME_MOVE)

    def stop_cause(self, pod):
        orphaned = self.api.get(STATEFUL_SET, pod.name.rpartition("-")[0]) is None
        if orphaned and self.api.get(PVC, staging_name(name_of(self.pvcs_of(pod)[0]))):
            return Type.VOLUME_MOVE
        return super().stop_cause(pod)

    def tolerates(self, check, subject):
        if check is Check.CLOSED_WINDOW:
            requested = self.user.requested(Type.RESTART, Type.UPGRADE)
            if any(time < self.user.since("windows") for time in requested):
                return Caveat.SHARD_ROLLOUT
        if check is Check.UNPREDICTED and subject.endswith(staging_name("")):
            return Caveat.STAGING_PVC
        return ""
