"""A fake etcd cluster with TLS, for the conformance suite."""

from collections import defaultdict
from contextlib import contextmanager
from dataclasses import replace
from unittest.mock import patch

import msgspec

from common.control.admission import OperationType
from common.kube.resource import CONFIG_MAP, NODE, POD
from common.operations.table import Caveat
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.conformance.copy_actions import copy_actions
from common.testing.conformance.rehearsal_actions import rehearsal_actions
from common.testing.conformance.violations import Check
from common.testing.kubernetes.documents import at, condition_of, name_of
from common.testing.kubernetes.pods import data_of
from etcd_operator.api import v1_restore
from etcd_operator.cli import APPLICATION
from etcd_operator.cluster.state import RECOVERY_KEY
from etcd_operator.restore.objects import RESTORE_PART_LABEL
from etcd_operator.restore.progress import STOP_SECONDS
from etcd_operator.restore.recovery import decode_recovery_state
from etcd_operator.restore.result import Replay
from etcd_operator.standby.observation import FOLLOWER_CONTAINER, FollowerReport
from tests.conformance.etcd.actions import PLAINTEXT, OwnActions
from tests.conformance.etcd.jobs import BUCKET, EARLIER_KEY, EARLIER_VALUES, Jobs, selection
from tests.conformance.etcd.members import NAME, SOURCES, Members, values_of
from tests.conformance.etcd.network import MemberNetwork
from tests.support.simulation.etcd.raft import Entry


def follows(pod):
    return pod.container["name"] == FOLLOWER_CONTAINER


class Etcd(ConformanceAdapter):
    application = APPLICATION
    fields = ConformanceAdapter.fields | {"cpu": ("spec", "resources", "requests", "cpu")}
    versions = ("3.6.16", "3.7.2", "3.7.3")

    def __init__(self, kubernetes):
        super().__init__(kubernetes)
        self.etcd = Members(self.api, self._load_snapshot)
        self.clusters = defaultdict(lambda: Members(self.api, self.jobs.bucket.__getitem__), {NAME: self.etcd})
        """The members of each cluster, by its name."""
        self.jobs = Jobs(kubernetes, self.clusters)
        self._own_actions = OwnActions(self)

    def manifest(self):
        for node in self.api.all(NODE)[2:]:  # until `rebalance`, two members share a node
            self.api.patch(NODE, name_of(node), {"spec": {"unschedulable": True}})
        spec = {
            "size": 3,
            "version": self.versions[0],
            "tls": {"mode": "Own"},
            "storage": {"size": "8Gi"},
            "resources": {"requests": {"memory": "128Mi"}},
            "recovery": {"quorumLoss": "Rebuild"},
            "snapshots": [{"name": "often", "schedule": self.schedule, "destination": {"bucket": BUCKET}}],
        }
        return {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "metadata": {"name": NAME}, "spec": spec}

    def actions(self):
        actions = super().actions() | self._own_actions.by_name() | rehearsal_actions(self) | copy_actions(self)
        rotation = actions["rotate-ca"]

        def finish_rotation(user):
            if user.manifest["spec"]["tls"]["mode"] == "Own":  # an imported cluster has no CA
                rotation.lift(user)

        return actions | {"rotate-ca": replace(rotation, lift=finish_rotation)}

    @contextmanager
    def connected(self):
        with (
            MemberNetwork(self.etcd, self.clusters).connected(),
            patch("etcd_operator.standby.observe.fetch_report", self._report),
        ):
            yield

    async def _report(self, address, port, *, fresh):
        if self.kubernetes.pod_at(address) is None:
            return None
        replay = Replay(prefix="earlier", timeline="1-a", revision=3, cluster_id="a", settings_digest="d")
        data = msgspec.structs.replace(selection(EARLIER_KEY, EARLIER_VALUES), replay=replay)
        return FollowerReport(data=data, lag_seconds=0, fresh=fresh)

    def _load_snapshot(self, key):
        """The user gives up the current data for that of the snapshot."""
        self.acknowledged = set(self.jobs.bucket[key])
        return self.jobs.bucket[key]

    def start(self, pod):
        if not follows(pod):
            self.clusters[self.cluster_of(pod)].start(pod)

    def stop(self, pod):
        self.clusters[self.cluster_of(pod)].stop(pod)

    def is_ready(self, pod):
        return follows(pod) or self.clusters[self.cluster_of(pod)].is_ready(pod)

    def run_job(self, pod):
        return self.jobs.run(pod)

    def tick(self):
        for members in self.clusters.values():
            members.etcd.round()

    def _leader(self):
        """Clients use the client Service, and the source of an import."""
        names = (*(pod.name for pod in self.kubernetes.endpoints(f"{NAME}-client")), *SOURCES)
        return self.etcd.leader() if any(map(self.etcd.serves, names)) else None

    def write(self, value):
        leader = self._leader()
        return leader is not None and self.etcd.ensemble.propose(leader, Entry(leader.data.term, write=value))

    def read(self):
        leader = self._leader()
        return None if leader is None else values_of(leader.data)

    def read_copy(self, cluster):
        leader = self.clusters[cluster].leader()
        return None if leader is None else values_of(leader.data)

    def stored_snapshots(self):
        return self.jobs.bucket.values()

    def writes_to_bucket(self, pod):
        if pod.labels.get(RESTORE_PART_LABEL) == "choose":
            return "--read-only" not in pod.container["args"]
        return pod.container["name"] in ("snapshot", "stream") or "notify" in pod.container["args"]

    def version_of(self, pod):
        return pod.option("etcd-version") if follows(pod) else super().version_of(pod)

    def is_snapshot(self, job):
        return super().is_snapshot(job) or name_of(job).startswith((f"{NAME}-safety-", f"{NAME}-before-"))

    def running_restores(self):
        state = decode_recovery_state(data_of(self.api, CONFIG_MAP, f"{NAME}-members").get(RECOVERY_KEY, ""))
        return [active.id for active in (state.restoring, state.rebuild) if active is not None]

    def stop_cause(self, pod):
        cause = super().stop_cause(pod)
        if cause is OperationType.HIBERNATE:
            return cause
        is_prompt_stop = at(self.api.get(POD, pod.name), "metadata", "deletionGracePeriodSeconds") == STOP_SECONDS
        if self.running_restores() and (follows(pod) or cause is OperationType.SCALE_DOWN or is_prompt_stop):
            return OperationType.RESTORE
        return cause

    def remedy(self, user):
        if "any edit of the spec starts the move" in condition_of(user.cluster, "FieldsNotActedOn").get("message", ""):
            user.edit({"spec": {"service": {"annotations": {"edit": user.unique("edit")}}}})
            return True
        if "Import with the same minor version" in condition_of(user.cluster, "Ready").get("message", ""):
            user.set("version", str(self.etcd.leader().version))
            return True
        if "turn TLS on after the import" in condition_of(user.cluster, "Ready").get("message", ""):
            user.edit({"spec": PLAINTEXT})
            return True
        return False

    def _restores_keys(self, subject):
        return any(name_of(run) in subject and "keys" in run["spec"] for run in self.api.all(v1_restore.KIND.resource))

    def tolerates(self, check, subject):
        user = self.user
        pod = self.kubernetes.pods.get(subject)
        if check in (Check.TWO_DOWN, Check.CLOSED_WINDOW) and pod is not None and follows(pod):
            return Caveat.FOLLOWERS
        if check in (Check.SNAPSHOT_FAILED, Check.RUN_FAILED) and user.did("lose-quorum") and "restore" not in subject:
            return Caveat.NO_QUORUM
        if check is Check.RUN_FAILED and user.did("lose-quorum") and self._restores_keys(subject):
            return Caveat.KEYS_WITHOUT_QUORUM
        if check is Check.UNPREDICTED and user.did("rebalance") and user.did("defragment"):
            return Caveat.OTHER_FOLLOWER
        return ""
