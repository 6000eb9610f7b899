"""Builds the objects of a cluster during a live import, and the Job that takes a snapshot of the source."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Destination
from common.sdk.backups import build_job, default_destination
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.v1_import import ImportFrom
from etcd_operator.api.versions import UNREADY_LEARNERS_SINCE
from etcd_operator.backup.objects import observed_source, snapshot_options, snapshot_task
from etcd_operator.cluster.observation import Observation
from etcd_operator.workload.names import Manifest
from etcd_operator.workload.objects import ClusterObjects

POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name"


class ImportObjects(ClusterObjects):
    """The objects of a cluster that may have a learner for a long time."""

    _any_peer = True  # the source's certificates have other names

    def client_service(self) -> Manifest:
        """Return the client Service. Where a learner counts as ready, it selects one voter, since it cannot exclude."""
        service = super().client_service()
        observed = self._observed
        oldest = min([self._version, *(m.version for m in observed.own_members if m.version is not None)])
        if oldest >= UNREADY_LEARNERS_SINCE:
            return service
        ready = {pod.name for pod in observed.pods if pod.ready and not pod.terminating}
        voters = sorted(pod for pod, recorded in self._record.volumes.items() if recorded.voter)
        selected = max(voters, key=lambda pod: pod in ready, default="none")
        selector = {**service["spec"]["selector"], POD_NAME_LABEL: selected}
        return {**service, "spec": {**service["spec"], "selector": selector}}


def snapshot_destination(spec: EtcdClusterSpec, requested: ImportFrom) -> Destination | None:
    """Return where the snapshot of the source goes, or None if there is no such place or no snapshot."""
    return None if requested.skip_snapshot else requested.destination or default_destination(spec.snapshots)


def import_secrets(spec: EtcdClusterSpec, requested: ImportFrom) -> list[str]:
    """Return the names of the Secrets that an import needs to start."""
    destination = snapshot_destination(spec, requested)
    return [name for name in (requested.client_secret, *(destination.secret_names if destination else ())) if name]


def source_snapshot_job(observed: Observation, requested: ImportFrom, name: str) -> Manifest:
    """Return the Job that stores a snapshot of the source among the new cluster's own."""
    destination = snapshot_destination(observed.spec, requested)
    assert destination is not None  # noqa: S101 - checked by validate_import
    auth = observed.spec.auth
    login = auth.root_password_secret if auth is not None and observed.source.tokens else None
    source = replace(observed_source(observed), endpoints=tuple(requested.endpoints), server_name="", password=login)
    if not requested.uses_tls:
        source = replace(source, tls_secret="", tls_keys=())
    elif requested.client_secret:
        source = replace(source, tls_secret=requested.client_secret, tls_keys=observed.source.tls_keys)
    return dict(build_job(name, snapshot_task(source, snapshot_options(observed.key, destination))))
