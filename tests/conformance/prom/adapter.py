"""A fake Prometheus. Each ready replica scrapes every sample, and must keep all that it has scraped."""

from collections import defaultdict

import yaml

from common.control.admission import OperationType as Type
from common.features.backups.schedules.observation import SCHEDULE_LABEL
from common.keys.user_keys import REHEARSAL
from common.kube.resource import JOB, SECRET
from common.operations.table import Caveat
from common.testing.conformance.copy_actions import copy_actions
from common.testing.conformance.rehearsal_actions import rehearsal_actions
from common.testing.conformance.user import ANNOTATIONS, UserAction
from common.testing.conformance.violations import Check
from common.testing.kubernetes.documents import at, condition_of, is_terminating, name_of
from common.testing.kubernetes.pods import data_of
from common.workload.names import APPLICATION_LABEL
from prom_operator.cli import APPLICATION
from prom_operator.server.names import SHARD, SNAPSHOT_APPLICATION
from tests.conformance.prom.server import STORAGE, Server

SNAPSHOT = {"prometheusName": "db", "destination": {"bucket": "backups"}}
FULL_SECONDS = 50.0


class Prometheus(Server):
    versions = ("v3.5.0", "v3.6.0", "v3.7.0")
    fields = Server.fields | {"shards": ("spec", "shards"), "rehearsal": (*ANNOTATIONS, REHEARSAL)}

    def __init__(self, kubernetes):
        super().__init__(kubernetes)
        self.scraped = defaultdict(set)
        self.full_since = {}
        """When the writes of a pod began to fail, by its UID."""
        self.restore_source = None
        self.copies = []
        self.api.listeners.append(self.forget_deleted_volume)
        self.given_up = set()

    def manifest(self):
        schedule = {"metadata": {"name": "db"}, "spec": {**SNAPSHOT, "schedule": self.schedule}}
        self.api.create(schedule, APPLICATION.snapshot)
        spec = {
            "version": self.versions[0],
            "replicas": 2,
            "shards": 1,
            "enableAdminAPI": True,
            "serviceMonitorSelector": {},
            "storage": STORAGE,
        }
        return {
            "apiVersion": "monitoring.coreos.com/v1",
            "kind": "Prometheus",
            "metadata": {"name": "db"},
            "spec": spec,
        }

    def actions(self):
        return super().actions() | {
            **rehearsal_actions(self),
            **copy_actions(self),
            "restore": UserAction(self.restore, prepare=self.prepare_restore, unmet=self.missing_copy),
            "add-shard": UserAction(self.add_shard, (Type.SCALE_UP,)),
            "remove-shard": UserAction(self.remove_shard, (Type.SCALE_DOWN,), prepare=self.prepare_shards),
            "fill-volume": UserAction(
                self.fill_volume, (Type.REPAIR,), under_way=self.reports_full, unmet=self.damaged
            ),
        }

    def request_snapshot(self, user):
        return user.run(APPLICATION.snapshot, SNAPSHOT)

    def prepare_restore(self, user):
        self.restore_source = self.request_snapshot(user)
        user.session.settle()

    def restore(self, user):
        """A restore always creates another Prometheus, so it is no operation of this one."""
        self.copies.append(user.unique("copy"))
        source = {"snapshotName": self.restore_source or self.request_snapshot(user)}
        taken = at(self.api.get(APPLICATION.snapshot, source["snapshotName"]), "status", "snapshots")
        template = {"storage": STORAGE, "shards": len(taken) if taken else 1}
        user.run(APPLICATION.restore, {"prometheusName": self.copies[-1], "source": source, "template": template})

    def missing_copy(self, user):
        for name in self.copies:
            pod = self.kubernetes.pods.get(f"prometheus-{name}-0")
            if pod is None or not pod.ready or pod.volume.data not in self.jobs.bucket.values():
                return f"{name} does not serve the snapshot"
        return ""

    def copy_template(self, labels):
        return self.user.manifest["spec"] | {
            "podMetadata": {"labels": dict(labels)},
            "retention": "1h",
            "remoteWrite": [{"url": "https://metrics.example.org/push"}],
            "alerting": {"alertmanagers": [{"name": "alertmanager-operated", "port": "web"}]},
            "thanos": {"objectStorageConfigFile": "/etc/bucket.yaml"},
            "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"},
        }

    def outside_effect(self, pod):
        spec = pod.manifest["spec"]
        arguments = pod.container["args"]
        if any("thanos" in container["name"] for container in spec["containers"]):
            return "uploads its blocks"
        if "--storage.tsdb.retention.time=100y" not in arguments:
            return "deletes old samples"
        if not pod.option("config.file").startswith("/etc/prometheus/offline_config/"):
            return "loads the full configuration"
        (volume,) = (volume for volume in spec["volumes"] if volume["name"] == "offline-config")
        (text,) = data_of(self.api, SECRET, volume["secret"]["secretName"]).values()
        config = yaml.safe_load(text)
        return next((f"has {name}" for name in ("scrape_configs", "alerting", "remote_write") if config.get(name)), "")

    def add_shard(self, user):
        user.set("shards", user.get("shards") + 1)

    def remove_shard(self, user):
        user.set("shards", max(1, user.get("shards") - 1))

    def prepare_shards(self, user):
        self.add_shard(user)
        user.session.settle()

    def fill_volume(self, user):
        """Other files fill the volume of the last replica for a while, which damages its write-ahead log."""
        for pod in [pod for pod in self.members() if pod.ready][-1:]:
            self.full_since.setdefault(pod.uid, self.kubernetes.now)

    def reports_full(self, user):
        return condition_of(user.cluster, "DisksHaveRoom").get("status") == "False"

    def damaged(self, user):
        return next((f"{pod.name} has not restarted" for pod in self.members() if pod.uid in self.full_since), "")

    def forget_deleted_volume(self, change):
        """Replicas do not copy from each other, so the user gives up the samples of a pod that they delete too."""
        if change.actor != "user" or not change.begins_deletion:
            return
        for pod in self.members():
            deleted = change.resource == self.user.resource or name_of(change.object) == pod.name
            if deleted and any(map(is_terminating, self.pvcs_of(pod))):
                self.given_up.add(pod.name)

    def start(self, pod):
        if pod.volume.data is None:
            pod.volume.data = frozenset()
            if pod.name in self.given_up:
                self.scraped.pop(pod.name, None)

    def server_metrics(self, pod):
        now = self.kubernetes.now
        failed = 1 + min(now - self.full_since[pod.uid], FULL_SECONDS) if pod.uid in self.full_since else 0
        lines = (
            f"prometheus_tsdb_wal_writes_failed_total {failed:.0f}\nprometheus_tsdb_wal_page_flushes_total {now:.0f}\n"
            "prometheus_tsdb_wal_storage_size_bytes 1024"
        )
        return lines.encode()

    def write(self, value):
        writing = [pod for pod in self.members() if pod.ready and pod.uid not in self.full_since]
        for pod in writing:
            pod.volume.data |= {value}
            self.scraped[pod.name].add(value)
        return bool(writing)

    def read(self):
        ready = [pod for pod in self.members() if pod.ready]
        lost = (self.scraped[pod.name] - pod.volume.data for pod in ready)
        return self.acknowledged.difference(*lost) if ready else None

    def read_copy(self, cluster):
        pod = self.kubernetes.pods.get(f"prometheus-{cluster}-0")
        return None if pod is None else pod.volume.data

    def stored_snapshots(self):
        return self.jobs.bucket.values()

    def scaled_members(self):
        return [pod for pod in self.members() if pod.labels[SHARD] == str(self.user.get("shards") - 1)]

    def mismatches(self):
        yield from super().mismatches()
        if len(self.members()) != self.user.get("shards") * self.user.get("size"):
            yield f"the shards have {len(self.members())} pods"

    def is_snapshot(self, job):
        return job["metadata"]["labels"].get(APPLICATION_LABEL) == SNAPSHOT_APPLICATION

    def stop_cause(self, pod):
        cause = super().stop_cause(pod)
        return Type.REPAIR if cause is Type.RESTART and pod.uid in self.full_since else cause

    def tolerates(self, check, subject):
        if check is Check.STOP_IN_SNAPSHOT:
            shard = self.kubernetes.pods[subject].labels[SHARD]
            schedules = {
                self.api.get(JOB, name)["metadata"]["labels"].get(SCHEDULE_LABEL) for name in self.running_snapshots()
            }
            if schedules.isdisjoint({None, f"shard-{shard}"}):
                return Caveat.OTHER_SHARD
        if check is Check.MIXED_VERSIONS:
            kept = (pod for pod in self.members() if int(pod.labels[SHARD]) < self.user.get("shards"))
            if len(set(map(self.version_of, kept))) == 1:
                return Caveat.REMOVED_SHARD
        if check is Check.SNAPSHOT_FAILED and self.user.did("recreate"):
            created = ("metadata", "creationTimestamp")
            if self.user.cluster is None or at(self.api.get(JOB, subject), *created) < at(self.user.cluster, *created):
                return Caveat.MISSING_PROMETHEUS
        if check is Check.UNPREDICTED and subject in [pod.name for pod in self.members() if pod.uid in self.full_since]:
            return Caveat.WAL_REPAIR
        return super().tolerates(check, subject)
