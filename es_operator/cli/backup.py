"""Elasticsearch's part of `triad backup`, `backups` and `restore`."""

from __future__ import annotations

import msgspec

from common.sdk import CustomResource, Destination, JobSettings, Key, format_names
from common.sdk.cli import (
    Api,
    Backup,
    CommandError,
    JobPod,
    Object,
    Place,
    RestoreRequest,
    Row,
    Subject,
    choose_pod,
    get_from_pod,
    read_endpoint,
)
from common.sdk.kube import Forbidden
from common.sdk.rehearsal import detach_certificates, detach_fields, detach_volumes, nested_mapping, original_of
from common.sdk.workload import standard_labels, without_fixed_ids
from es_operator.api import enterprises_v1, v1, v1_snapshot
from es_operator.api.copy_spec import IDENTITY_SETTINGS, drop_settings
from es_operator.api.snapshots import NO_FEATURE_STATES
from es_operator.api.versions import Version, parse_version
from es_operator.backup.objects import SNAPSHOT_APPLICATION, job_pod_template, repository_for, with_node_user
from es_operator.restore.observation import INTERNAL_PREFIXES, Inventory, SnapshotContents, data_stream_of
from es_operator.restore.selection import select
from es_operator.users.revocation_observation import replaces_api_keys
from es_operator.workload import names as es_names

FIRST_WITH_HIDDEN_INDICES = Version(7, 7, 0)
_NO_INDEX = "no index"


class ElasticsearchBackups(Backup):
    """Snapshots in repositories, which are restored index by index."""

    CLUSTER_KINDS = (v1.KIND, enterprises_v1.KIND)
    SNAPSHOT_KIND = v1_snapshot.KIND
    APPLICATION = es_names.APPLICATION
    IN_PLACE = True
    COPY_ISOLATION = "it runs no backups or lifecycle policies, and has no Kibana, remote clusters or outside address"

    def detach(self, spec: Object) -> list[str]:
        """Give the new cluster its own name, nodes, volumes and certificates."""
        omitted = detach_fields(spec, "spec", "clusterName", "takeover")
        omitted += detach_certificates(spec, "httpSecret", "issuerSecret", "transportSecret")
        omitted += drop_settings(nested_mapping(spec, "config"), IDENTITY_SETTINGS)
        for node_set in spec.get("nodeSets") or ():
            path = f"spec.nodeSets[{node_set['name']}]"
            omitted += detach_fields(
                nested_mapping(node_set, "statefulSet"), f"{path}.statefulSet", "name", "serviceName"
            )
            omitted += drop_settings(nested_mapping(node_set, "config"), IDENTITY_SETTINGS)
            omitted += detach_volumes(nested_mapping(node_set, "podTemplate", "spec"), f"{path}.podTemplate.spec")
        return omitted

    def hub_spec(self, resource: CustomResource) -> v1.ElasticsearchClusterSpec:
        """Return the v1 spec."""
        hub: v1.ElasticsearchClusterSpec = resource.hub
        return hub

    def prefix(self, subject: Subject, destination: Destination) -> str:
        """Return the repository's path without the UID, which covers earlier clusters of the same name."""
        return repository_for(Key(subject.kind.key, subject.namespace, subject.name), "", destination).base_path

    def job_pod(self, subject: Subject, place: Place, assigned_uids: bool) -> JobPod:
        """Return what a snapshot Job inherits from the nodes."""
        hub = self.hub_spec(subject.resource) if subject.resource else None
        template = job_pod_template(hub) if hub else {}
        template = without_fixed_ids(template) if assigned_uids else template
        return JobPod(
            standard_labels(es_names.OPERATOR, SNAPSHOT_APPLICATION, subject.kind.key, subject.name),
            with_node_user(template, place.destination),
            hub.jobs if hub else JobSettings(),
        )

    def restore_fields(self, request: RestoreRequest) -> Object:
        """Select the snapshot by the exact path of its repository and its name."""
        subject = request.subject
        (snapshot,) = request.snapshots
        if snapshot.prefix:
            return super().restore_fields(request) | _plain_template(request)
        if subject.live is None or not request.place.schedule:
            raise CommandError(
                f"The repository is at the root of the bucket, where only the schedule of {subject} can select it. "
                "Apply the cluster's manifest, and then restore without --destination."
            )
        return {"source": {"clusterName": subject.name, "key": snapshot.key}}

    def restore_effects(self, api: Api, request: RestoreRequest) -> list[Row]:
        """Describe which indices are restored, and what that overwrites."""
        options = request.options
        (snapshot,) = request.snapshots
        rows = [
            (
                "Contains",
                format_names(sorted(snapshot.indices, key=lambda name: name.startswith(".")), 10) or "no indices",
            )
        ]
        restores = f"indices that match {','.join(options['indices'])}" if "indices" in options else "all indices"
        if rename := options.get("rename"):
            restores += f", renamed from {rename['pattern']} to {rename['replacement']}"
        rows.append(("Restores", restores))
        if _plain_template(request):
            rows.append(("Security", "NONE, as in the lost cluster; set spec.tls.mode to Own for TLS and users"))
        if request.template is not None or request.subject.resource is None:
            return rows
        replaced = [_replaced_indices(api, request)]
        if options.get("includeGlobalState"):
            replaced.append("templates, pipelines and persistent settings")
        if features := [name for name in options.get("featureStates", ()) if name.lower() != NO_FEATURE_STATES]:
            replaced.append(f"the system indices of {', '.join(features)}")
        if options.get("skipSafetySnapshot"):
            safety = "NONE, because of --skip-safety-snapshot"
        elif schedules := self.hub_spec(request.subject.resource).snapshots:
            safety = f"of what is replaced, in the repository of schedule {schedules[0].name}"
        elif original_of(request.subject.resource.metadata):
            safety = "NONE, because the cluster is a copy"
        else:
            safety = "of what is replaced, in the source's destination; NONE if that refuses it"
        downtime = "none, but a restored index is unavailable until its primary shards have recovered"
        if replaces_api_keys(features):
            downtime = "until the restore ends if the cluster has ever revoked a user or a password; otherwise none"
        return [
            *rows,
            ("Replaces", "; ".join(replaced)),
            ("Downtime", downtime),
            ("Safety snapshot", safety),
        ]

    def overwrites(self, api: Api, request: RestoreRequest) -> bool:
        """A restore under new names, or of indices that the cluster lacks, only adds data."""
        options = request.options
        features = {name.lower() for name in options.get("featureStates", ())} - {NO_FEATURE_STATES}
        return bool(options.get("includeGlobalState") or features) or _replaced_indices(api, request) != _NO_INDEX


BACKUP = ElasticsearchBackups()


def _plain_template(request: RestoreRequest) -> Object:
    """Return the field `template` for a lost OpenSearch cluster whose clients use plain HTTP, or else no field."""
    template = request.template
    if template is None or request.target != request.subject.name or not request.snapshots[0].anonymous_access:
        return {}
    tls = template.get("tls") or {}
    if template.get("distribution") != "opensearch" or "mode" in tls or "auth" in template:
        return {}
    return {"template": {**template, "tls": {**tls, "mode": "Disabled"}}}


def _replaced_indices(api: Api, request: RestoreRequest) -> str:
    """Name the closed indices that are overwritten. Raises CommandError if an open one would fail the restore."""
    states = _index_states(api, request)
    if states is None:
        return "closed indices that have the name of a restored one; an open one fails the restore"
    closed = sorted(name for name, state in states.items() if state == "close")
    if "rename" in request.options:  # the new names follow from a Java regular expression
        return f"any of these closed indices that has a new name: {format_names(closed)}" if closed else _NO_INDEX
    indices = request.snapshots[0].indices
    contents = SnapshotContents(indices=indices, data_streams=frozenset(filter(None, map(data_stream_of, indices))))
    # The version matters only for feature states, which the repository's index does not list.
    restored = select(contents, Inventory(), Version(0, 0, 0), request.options.get("indices", ())).indices
    if conflicts := [n for n in restored if states.get(n) == "open" and not n.startswith(INTERNAL_PREFIXES)]:
        raise CommandError(
            f"A restore never overwrites open indices, and {request.subject} has {format_names(conflicts)}. "
            "Close or delete them, or use --rename, --indices or --into."
        )
    closed = [name for name in restored if states.get(name) == "close"]
    return f"the closed indices {format_names(closed, 20)}" if closed else _NO_INDEX


def _index_states(api: Api, request: RestoreRequest) -> dict[str, str] | None:
    """Return `open` or `close` for each index, or None if the cluster does not tell."""
    cluster = request.subject.live
    assert cluster is not None  # noqa: S101 - restored in place
    version = parse_version(str(cluster.status.get("version", "")))
    hidden = "&expand_wildcards=all" if version is not None and version.api >= FIRST_WITH_HIDDEN_INDICES else ""
    try:
        endpoint = read_endpoint(api, cluster)
        path = f"/_cat/indices?format=json&h=index,status{hidden}"
        body = get_from_pod(api, cluster.namespace, choose_pod(api, cluster, endpoint), endpoint, path)
        return {row["index"]: row["status"] for row in msgspec.json.decode(body, type=list[dict[str, str]])}
    except CommandError, Forbidden, msgspec.MsgspecError:
        return None
