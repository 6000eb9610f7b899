"""What an installation of an operator publishes about itself, on its resources and on its leader Lease. Pure."""

import hashlib
from collections.abc import Iterable, Mapping

from common.keys import core_keys

_ALL_NAMESPACES = "*"


def installation_namespace(annotations: Mapping[str, str], uid: str) -> str:
    """Return the namespace of the installation that acts on a resource, or an empty string if none is recorded."""
    namespace, _, recorded_uid = annotations.get(core_keys.INSTALLATION, "").partition("/")
    return namespace if recorded_uid == uid else ""


def lease_name(operator: str) -> str:
    """Return the name of an operator's leader Lease."""
    return f"{operator}.triad.dev"


def lease_annotations(namespaces: Iterable[str | None]) -> dict[str, str]:
    """Record the watched namespaces, where None means all. Every user may read the Lease, so it has only digests."""
    watched = (_ALL_NAMESPACES if name is None else _digest(name) for name in namespaces)
    return {core_keys.WATCHED_NAMESPACES: ",".join(sorted(watched))}


def watches_namespace(annotations: Mapping[str, str], namespace: str) -> bool | None:
    """Whether the holder of a Lease with these annotations watches a namespace. None if the Lease does not say."""
    if core_keys.WATCHED_NAMESPACES not in annotations:
        return None
    return not {_ALL_NAMESPACES, _digest(namespace)}.isdisjoint(annotations[core_keys.WATCHED_NAMESPACES].split(","))


def _digest(namespace: str) -> str:
    return hashlib.sha256(namespace.encode()).hexdigest()[:10]
