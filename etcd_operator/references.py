"""Secrets that a resource names."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.auth.wish import root_secret
from etcd_operator.tls.terms import authority_of


def secrets_of(pod_template: Mapping[str, Any]) -> list[str]:
    """Names of the Secrets without which a pod of this template does not start, each once.

    Pull secrets are left out: a pod starts without them where its image is there.
    """
    return list(dict.fromkeys(_names(_mapping(pod_template.get("spec")))))


def secrets_for_snapshots(spec: EtcdClusterSpec) -> list[str]:
    """Names of the Secrets that the destinations of snapshots name."""
    named = (s.destination.secret_name for s in spec.snapshots)
    return list(dict.fromkeys(name for name in named if name))


def _names(spec: Mapping[str, Any]) -> Iterator[str]:
    for container in (*_mappings(spec.get("initContainers")), *_mappings(spec.get("containers"))):
        for variable in _mappings(container.get("env")):
            yield from _name(_mapping(_mapping(variable.get("valueFrom")).get("secretKeyRef")), "name")
        for source in _mappings(container.get("envFrom")):
            yield from _name(_mapping(source.get("secretRef")), "name")
    for volume in _mappings(spec.get("volumes")):
        yield from _name(_mapping(volume.get("secret")), "secretName")


def _name(reference: Mapping[str, Any], field: str) -> Iterator[str]:
    name = reference.get(field)
    if isinstance(name, str) and name and not reference.get("optional"):
        yield name


def _mapping(value: Any) -> Mapping[str, Any]:
    return value if isinstance(value, Mapping) else {}


def _mappings(value: Any) -> list[Mapping[str, Any]]:
    return [item for item in value if isinstance(item, Mapping)] if isinstance(value, list) else []


def credential_secrets(cluster: str) -> tuple[str, str]:
    """The generated Secrets that clients depend on: the CA and the root password."""
    return authority_of(cluster), root_secret(cluster)
