"""Builds the ConfigMap that holds each node group's elasticsearch.yml and the cluster record."""

from __future__ import annotations

from collections.abc import Sequence

import msgspec
from msgspec.structs import replace

from es_operator.cluster import state
from es_operator.cluster.observation import Observation
from es_operator.membership.first_start import awaits_uuid
from es_operator.membership.master_handover import with_retained_master_role
from es_operator.node_attributes.objects import label_table
from es_operator.restore.initial_observation import initial_restore
from es_operator.settings.objects import bootstrap_settings, node_settings, render_settings, settings_hash
from es_operator.upgrade.deferred_settings import kept_settings
from es_operator.upgrade.observation import Release
from es_operator.volumes.objects import reached_volume_bytes
from es_operator.workload.metadata import metadata
from es_operator.workload.names import settings_file
from es_operator.workload.objects import group_release, image_for_version, pod_defaults


def config_map(
    observed: Observation,
    release: Release,
    initial_masters: Sequence[str],
    abandoned_masters: Sequence[str],
    bootstrap: state.BootstrapState,
) -> dict[str, object]:
    """Build the ConfigMap with each group's elasticsearch.yml and the cluster record."""
    data = _files_in_use(observed)
    kept_by_group = {}
    for group in (with_retained_master_role(observed, desired) for desired in observed.layout.groups):
        effective = group_release(observed, group, release)
        defaults = pod_defaults(observed, group, effective)
        static = node_settings(observed, defaults.group, effective.version, old_defaults=defaults.old)
        startup = bootstrap_settings(observed, group, effective.version, () if bootstrap.suspended else initial_masters)
        data[settings_file(group.name, settings_hash(static))] = render_settings({**static, **startup})
        if (kept := kept_settings(observed, group, effective.version)) is not None:
            kept_by_group[group.name] = replace(kept, config=settings_hash(static))
    data |= label_table(observed, data.values())
    if kept_by_group:
        data[state.KEPT_SETTINGS_KEY] = msgspec.json.encode(kept_by_group).decode()
    data |= state.encode_grown_volumes(reached_volume_bytes(observed))
    if initial_masters:
        data[state.INITIAL_MASTERS_KEY] = ",".join(initial_masters)
    if abandoned_masters:
        data[state.ABANDONED_MASTERS_KEY] = ",".join(abandoned_masters)
    if bootstrap.suspended:
        data[state.SUSPENDED_KEY] = "true"
    if bootstrap.restart:
        data[state.RESTART_KEY] = bootstrap.restart
    if awaits_uuid(observed):
        data[state.AWAITS_UUID_KEY] = "true"
    data[state.UUID_KEY] = observed.cluster_uuid
    if observed.current_uuid != observed.cluster_uuid:
        data[state.CURRENT_UUID_KEY] = observed.current_uuid
    data |= state.encode_tls_config(observed.tls.config, state.TLS_KEY)
    data |= state.encode_initial_restore(initial_restore(observed), state.INITIAL_RESTORE_KEY)
    if observed.takeover_record is not None:
        data[state.TAKEOVER_KEY] = msgspec.json.encode(observed.takeover_record).decode()
    newest = observed.newest_started_version
    if newest is not None:
        data |= {state.VERSION_KEY: str(newest), state.IMAGE_KEY: image_for_version(observed, newest)}
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": metadata(observed, observed.layout.config_map),
        "data": data,
    }


def _files_in_use(observed: Observation) -> dict[str, str]:
    """Return the files that a pod or template still mounts, and all files of removed groups, which cannot be rebuilt.

    During an import, or with a stale cache, only its PVCs or Elasticsearch may show that such a group exists. If the
    ConfigMap was deleted, the copies on the StatefulSets take the place of its files.
    """
    named = {settings_file(p.group, p.config) for p in observed.pods}
    named |= {settings_file(w.name, w.config) for w in observed.workloads}
    groups = {w.name for w in observed.workloads} | {c.group for c in observed.claims if not c.drained}
    files = {settings_file(w.name, w.config): w.settings for w in observed.workloads if w.settings}
    files |= observed.record.files if observed.record is not None else {}
    if observed.cluster is not None and observed.cluster.formed:
        groups |= {node.name.rpartition("-")[0] for node in observed.cluster.nodes}
    elif observed.cluster_uuid:
        groups |= {key.rpartition("-")[0] for key in files}
    removed = tuple(f"{name}-" for name in groups if observed.layout.group(name) is None)
    return {key: text for key, text in files.items() if key in named or key.startswith(removed)}
