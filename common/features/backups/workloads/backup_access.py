"""What an isolated pod needs in order to read a backup: network endpoints, and perhaps an identity. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping

from msgspec import Struct

from common.features.backups.api import StorageLocation
from common.storage import secret_keys
from common.workload.mounts import walk
from common.workload.network.egress import Endpoint, Reach

_ENDPOINT_VARIABLE = re.compile(r"HTTPS?_PROXY|https?_proxy|AWS_ENDPOINT_URL\w*")


class BackupAccess(Struct, frozen=True):
    """How a pod reads its backups."""

    reach: Reach = Reach()
    needs_identity: bool = False


def backup_access(
    destinations: Iterable[StorageLocation], keys: Mapping[str, Collection[str]], job_pods: object
) -> BackupAccess:
    """Return the access to destinations, given the keys of their Secrets and any JSON with the Jobs' pod templates."""
    endpoints: set[Endpoint | None] = set()
    metadata_service = False
    needs_identity = False
    for destination in destinations:
        if destination.volume is not None:
            continue
        endpoints.add(_endpoint(destination.endpoint))
        endpoints.update(_endpoints_in_variables(job_pods))
        if destination.web_identity is not None:
            endpoints.add(_endpoint(destination.web_identity.sts_endpoint))
        elif not _has_keys(destination, keys):
            endpoints.add(Endpoint())  # the token service, if a webhook injects the identity
            metadata_service = True
        is_named = destination.web_identity is not None or destination.service_account_name is not None
        needs_identity = needs_identity or is_named or metadata_service
    reach = Reach(endpoints=frozenset(filter(None, endpoints)), metadata_service=metadata_service)
    return BackupAccess(reach, needs_identity)


def _endpoint(url: str | None) -> Endpoint | None:
    return Endpoint.of(url) if url else Endpoint()


def _endpoints_in_variables(root: object) -> Iterator[Endpoint | None]:
    for _, value in walk(root):
        match value:
            case {"name": str(name), "value": str(url)} if _ENDPOINT_VARIABLE.fullmatch(name):
                yield Endpoint.of(url)


def _has_keys(destination: StorageLocation, keys: Mapping[str, Collection[str]]) -> bool:
    """A Secret may have only a CA. One that cannot be read counts, so that it opens nothing."""
    if destination.secret_name is None:
        return False
    present = keys.get(destination.secret_name)
    if present is None:
        return True
    if destination.azure is not None:
        return secret_keys.azure_key_name(present) is not None
    if destination.gcs is not None:
        return secret_keys.gcs_key_name(present) is not None
    return secret_keys.has_key_pair(present) or secret_keys.CREDENTIALS_FILE in present
