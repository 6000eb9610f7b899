"""The Secrets that a cluster spec references."""

from __future__ import annotations

from es_operator.api.v1 import ElasticsearchClusterSpec


def referenced_secrets(hub: ElasticsearchClusterSpec) -> tuple[str, ...]:
    """Return the names of all referenced Secrets, without duplicates."""
    named = [*pod_secrets(hub), *s3_secret_names(hub), hub.tls.http_secret, hub.tls.transport_secret]
    named.append(hub.tls.issuer_secret)
    if hub.auth is not None:
        sources = [user.password_secret for user in hub.auth.users]
        named += [source.name for source in (*sources, hub.auth.elastic_password_secret) if source is not None]
    return tuple(dict.fromkeys(name for name in named if name))


def pod_secrets(hub: ElasticsearchClusterSpec) -> tuple[str, ...]:
    """Return the names of the Secrets that the pods need to start."""
    named = [*hub.image_pull_secrets, *hub.secure_settings]
    for node_set in hub.node_sets:
        named += _secret_references(node_set.pod_template)
    return tuple(dict.fromkeys(named))


def _secret_references(node: object) -> list[str]:
    """Return the non-optional Secrets that part of a pod template references."""
    if isinstance(node, list):
        return [name for item in node for name in _secret_references(item)]
    if not isinstance(node, dict):
        return []
    names: list[str] = []
    for field, value in node.items():
        if field in ("secretKeyRef", "secretRef", "secret") and isinstance(value, dict) and not value.get("optional"):
            name = value.get("name") or value.get("secretName")
            names += [name] if isinstance(name, str) else []
        else:
            names += _secret_references(value)
    return names


def s3_secret_names(hub: ElasticsearchClusterSpec) -> tuple[str, ...]:
    """Return the names of the S3 credential Secrets of the snapshot schedules."""
    named = (s.destination.secret_name for s in hub.snapshots)
    return tuple(dict.fromkeys(name for name in named if name))
