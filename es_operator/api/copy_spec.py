"""The spec in effect for a copy of an Elasticsearch cluster, and the settings that reach other clusters."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import JsonDict, ObjectMeta
from common.sdk.rehearsal import drop_fields, isolate_cluster, isolate_pod_template, nested_mapping
from common.sdk.resources import core_keys

IDENTITY_SETTINGS = (
    "cluster.name",
    "cluster.initial_",
    "discovery.seed_hosts",
    "discovery.seed_providers",
    "discovery.zen.hosts_provider",
    "discovery.zen.ping.unicast.hosts",
    "network.publish_host",
    "transport.publish_",
    "http.publish_",
    "cluster.remote_store.",
    "node.attr.remote_store.",
    "node.attr.remote_publication.",
)
"""Prefixes of the settings with which a node joins another cluster, takes its address or shares its storage."""
OUTBOUND_SETTINGS = (
    "cluster.remote.",
    "search.remote.",
    "tribe.",
    "reindex.remote.",
    "telemetry.",
    "tracing.apm.",
    "xpack.monitoring.collection.enabled",
    "xpack.security.audit.index.client.",
    "plugins.security.audit.",
    "opendistro_security.audit.",
)
"""Prefixes of those with which it connects to another cluster, or writes to another system."""
EXPORTER_SETTINGS = "xpack.monitoring.exporters."


def isolate_copy(spec: JsonDict, copy: ObjectMeta) -> None:
    """Remove in place what would let a copy stand in for its original, or act on other systems."""
    isolate_cluster(spec, copy)
    if core_keys.RESTORE_UID in copy.annotations and nested_mapping(spec, "restoreFrom").get("optional"):
        drop_fields(spec, "restoreFrom")  # a class adds it, and it would wait for a schedule
    drop_fields(spec, "kibana", "extraServices")  # Kibana would run the alerting rules that were restored
    drop_fields(nested_mapping(spec, "tls"), "names")
    drop_fields(nested_mapping(spec, "auth"), "clientAddress")
    _disconnect(nested_mapping(spec, "config"))
    for node_set in spec.get("nodeSets") or ():
        _disconnect(nested_mapping(node_set, "config"))
        isolate_pod_template(nested_mapping(node_set, "podTemplate"), copy, ("elasticsearch",))


def _disconnect(config: JsonDict) -> None:
    """A monitoring exporter is disabled and not removed, because keystore entries depend on it."""
    drop_settings(config, OUTBOUND_SETTINGS)
    settings = (name for name in _names(config) if name.startswith(EXPORTER_SETTINGS))
    exporters = {name.removeprefix(EXPORTER_SETTINGS).split(".")[0] for name in settings}
    switches = tuple(f"{EXPORTER_SETTINGS}{exporter}.enabled" for exporter in sorted(exporters))
    drop_settings(config, switches)
    config.update(dict.fromkeys(switches, False))


def drop_settings(config: JsonDict, prefixes: tuple[str, ...], parent: str = "") -> list[str]:
    """Remove in place the settings with these prefixes, however they are nested. Return their names."""
    dropped = []
    for key, value in list(config.items()):
        if isinstance(value, dict):
            nested = drop_settings(value, prefixes, f"{parent}{key}.")
            dropped += nested
            if nested and not value:
                del config[key]
        elif f"{parent}{key}".startswith(prefixes):
            dropped.append(f"{parent}{key}")
            del config[key]
    return dropped


def _names(config: JsonDict, parent: str = "") -> Iterator[str]:
    for key, value in config.items():
        yield from _names(value, f"{parent}{key}.") if isinstance(value, dict) else [f"{parent}{key}"]
