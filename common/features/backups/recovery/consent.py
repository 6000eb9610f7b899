"""The other namespaces with which a cluster shares its backups. Pure."""

from common.control.annotations.values import parse_namespaces
from common.keys import user_keys
from common.resources.kind import CustomResource


def readers_of(cluster: CustomResource) -> tuple[str, ...]:
    """Return the other namespaces that may read the backups of a cluster."""
    return parse_namespaces(cluster.metadata.annotations.get(user_keys.SHARE_BACKUPS_WITH, ""))


def not_shared(source: str, reader: str) -> str:
    """Return why a namespace cannot read the backups. It does not say whether that cluster exists."""
    return (
        f"{source} does not share its backups with namespace {reader}. Check the name, and have its owner add "
        f"{reader} to its annotation {user_keys.SHARE_BACKUPS_WITH}"
    )
