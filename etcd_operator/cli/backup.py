"""etcd's part of `triad backup`, `backups` and `restore`."""

from __future__ import annotations

from common.sdk import CustomResource, JobSettings
from common.sdk.backups import default_destination, with_container_user
from common.sdk.cli import (
    Api,
    Backup,
    Cluster,
    CommandError,
    Endpoint,
    JobPod,
    Object,
    Place,
    RestoreRequest,
    Row,
    Subject,
    is_ready,
    live_and_manifests,
    member_pods,
    scrape,
)
from common.sdk.rehearsal import detach_certificates, detach_claim, detach_fields, nested_mapping
from common.sdk.resources import decode_spec
from common.sdk.workload import as_mapping, standard_labels, without_fixed_ids
from etcd_operator.api import coreos_v1beta2_backup, v1_snapshot
from etcd_operator.api.hub import hub_of
from etcd_operator.api.ports import METRICS_PORT
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.backup.objects import SNAPSHOT_APPLICATION
from etcd_operator.backup.observe_requests import local_cluster_name
from etcd_operator.cluster import observe_resources
from etcd_operator.restore.jobs.select import version_conflict
from etcd_operator.restore.observation import SKIP_SAFETY_SNAPSHOT, s3_destination
from etcd_operator.workload import names as etcd_names


class EtcdBackups(Backup):
    """Snapshots and continuous backups, whose restore replaces all data."""

    CLUSTER_KINDS = observe_resources.CLUSTER_KINDS
    SNAPSHOT_KIND = v1_snapshot.KIND
    APPLICATION = etcd_names.APPLICATION
    IN_PLACE = True
    SKIP_SAFETY_ANNOTATION = SKIP_SAFETY_SNAPSHOT

    def detach(self, spec: Object) -> list[str]:
        """Give the new cluster its own data, volumes and certificates."""
        return [
            *detach_fields(spec, "spec", "standby", "importFrom"),
            *detach_certificates(spec, "peerSecret", "serverSecret", "clientSecret"),
            *detach_claim(nested_mapping(spec, "storage", "claimSpec"), "spec.storage.claimSpec"),
            *super().detach(spec),
        ]

    def hub_spec(self, resource: CustomResource) -> EtcdClusterSpec:
        """Return the v1 spec."""
        return hub_of(resource).spec

    def own_places(self, api: Api, subject: Subject) -> list[Place]:
        """Return the schedules, and the paths of the legacy EtcdBackups of the cluster."""
        places = super().own_places(api, subject)
        kind = coreos_v1beta2_backup.KIND
        for backup in live_and_manifests(api, subject, kind.resource):
            spec = decode_spec(kind, backup["spec"])[0]
            name = backup["metadata"]["name"]
            if spec is None or spec.s3 is None or local_cluster_name(spec, subject.namespace) != subject.name:
                continue
            bucket, _, path = spec.s3.path.partition("/")
            periodic = spec.backup_policy is not None and spec.backup_policy.interval
            worked = "uid" not in backup["metadata"] or as_mapping(backup.get("status")).get("succeeded")
            if bucket and path and (periodic or worked):
                to = s3_destination(spec.s3, bucket, path)
                created = str(backup["metadata"].get("creationTimestamp") or "")
                places.append(
                    Place(to, f"EtcdBackup {name}", name if periodic else "", name, writable=False, created=created)
                )
        return places

    def job_pod(self, subject: Subject, place: Place, assigned_uids: bool) -> JobPod:
        """Return what a snapshot Job inherits from the members."""
        spec = self.hub_spec(subject.resource) if subject.resource else None
        template = spec.pod_template if spec else {}
        return JobPod(
            standard_labels(etcd_names.OPERATOR, SNAPSHOT_APPLICATION, subject.kind.key, subject.name),
            with_container_user(without_fixed_ids(template) if assigned_uids else template, etcd_names.CONTAINER),
            spec.jobs if spec else JobSettings(),
        )

    def restore_fields(self, request: RestoreRequest) -> Object:
        """Select the snapshot and revision that were shown, unless the cluster's version cannot read them."""
        (snapshot,) = request.snapshots
        live = request.subject.live
        if request.template is not None:
            version = request.template["version"]
        else:
            assert live is not None and request.subject.resource is not None  # noqa: S101 - restored in place
            version = live.status.get("currentVersion") or self.hub_spec(request.subject.resource).version
        if conflict := version_conflict(snapshot.version, str(version).removeprefix("v")):
            raise CommandError(f"{conflict[1]}.")
        replay = {"toRevision": request.point.revision, "timeline": request.point.timeline} if request.point else {}
        return {"source": super().restore_fields(request)["source"] | replay}

    def restore_effects(self, api: Api, request: RestoreRequest) -> list[Row]:
        """Describe the loss of data and the downtime of a restore in place."""
        subject = request.subject
        if request.template is not None or subject.live is None or subject.resource is None:
            return []
        spec = self.hub_spec(subject.resource)
        safety = default_destination(spec.snapshots) or request.place.destination
        if request.options.get("skipSafetySnapshot"):
            saved = "NONE, because of --skip-safety-snapshot"
        elif subject.live.condition("Available").get("status") == "False":
            saved = (
                "NONE if most members have lost or corrupt data; otherwise the restore waits for a quorum to take it, "
                "unless you add --skip-safety-snapshot"
            )
        else:
            saved = f"taken first, below {safety.url(self.prefix(subject, safety))}; if it fails, the restore waits"
        if not spec.snapshots and not request.options.get("skipSafetySnapshot"):
            saved += "; NONE if the source's destination refuses it, because the cluster has no schedule"
        revision = _revision(api, subject.live)
        current = f" (now at revision {revision})" if revision else ""
        replaced = "including users and roles"
        lost = "since the snapshot"
        work = "downloaded the snapshot"
        if request.point is not None:
            lost = f"after revision {request.point.revision}"
            replaced = "and users and roles with those of the snapshot"
            work = "replayed the backup"
        rows = [
            ("Replaces", f"all data{current}, {replaced}; every write {lost} is lost"),
            ("Downtime", f"all members stop until they have {work}, and later restart one at a time"),
            ("Safety snapshot", saved),
        ]
        if request.point is not None and request.point.revision == revision:
            rows.append(("Warning", "the cluster has this revision now; to undo a mistake, add --to or --from"))
        return rows


BACKUP = EtcdBackups()


def _revision(api: Api, cluster: Cluster) -> int:
    """Return the current revision, or 0 if no member tells it. The metrics port needs no credentials."""
    metric = "etcd_debugging_mvcc_current_revision"
    ready = list(filter(is_ready, member_pods(api, cluster)))
    try:
        members = scrape(api, ready, Endpoint(port=METRICS_PORT, example=""), [metric])
    except CommandError:
        return 0
    return int(max((samples.get(metric, 0) for samples in members.values()), default=0))
