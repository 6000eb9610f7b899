"""Runs the read-only checks that precede a major upgrade."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from es_operator.api.versions import FIRST_WITH_READ_ONLY_INDICES, Version
from es_operator.client.cluster import Client, RequestFailed, Unreachable
from es_operator.objects.settings import RESERVED_SETTINGS
from es_operator.observation.upgrade import FeatureMigrationStatus, UpgradeObservation

CHECK_TIMEOUT_SECONDS = 30.0  # the deprecation check queries every node
OPENSEARCH_VERSION_BIT = 1 << 27
VERSION_CREATED_SETTING, VERIFIED_READ_ONLY_SETTING = "index.version.created", "index.verified_read_only"


async def observe_upgrade(client: Client, present: Version, desired: Version) -> UpgradeObservation:
    """Find out what blocks an upgrade from `present` to `desired`."""
    try:
        return UpgradeObservation(
            incompatible_indices=await _incompatible_indices(client, desired),
            deprecated=await _deprecations(client, present),
            features=await _feature_migration_status(client),
        )
    except (Unreachable, RequestFailed) as error:
        return UpgradeObservation(error=str(error))


async def _get_if_supported(client: Client, path: str) -> Mapping[str, Any]:
    """Return the response, which is empty if the node lacks this API. Raises RequestFailed if it is overloaded."""
    status, body = await client.send("GET", path, timeout=CHECK_TIMEOUT_SECONDS)
    if status in (429, 503):
        raise RequestFailed(path, status, body)
    return body if status < 400 and isinstance(body, Mapping) else {}


async def _incompatible_indices(client: Client, desired: Version) -> tuple[str, ...]:
    """Return the indices from two majors earlier, which stop a node from starting. 9 accepts read-only ones."""
    names = f"{VERSION_CREATED_SETTING},{VERIFIED_READ_ONLY_SETTING}"
    path = f"/_all/_settings/{names}?expand_wildcards=all&flat_settings=true&filter_path=*.settings"
    found = await _get_if_supported(client, path)
    return tuple(sorted(name for name, index in found.items() if not _is_compatible(index["settings"], desired)))


def _is_compatible(settings: Mapping[str, Any], desired: Version) -> bool:
    """Whether the desired version can open an index. A creation version of 6082399 means 6.8.23."""
    behind = desired.major - _created_major(int(settings.get(VERSION_CREATED_SETTING, 0)), desired)
    read_only = desired >= FIRST_WITH_READ_ONLY_INDICES and settings.get(VERIFIED_READ_ONLY_SETTING) == "true"
    return behind <= 1 or (behind == 2 and read_only)


def _created_major(created: int, desired: Version) -> int:
    """Decode the major version. OpenSearch sets a marker bit, and treats Elasticsearch 7 like its own version 1."""
    if created & OPENSEARCH_VERSION_BIT:
        return (created ^ OPENSEARCH_VERSION_BIT) // 1_000_000
    major = created // 1_000_000
    return major - 6 if desired.is_opensearch else major


async def _deprecations(client: Client, present: Version) -> tuple[str, ...]:
    """Return the critical deprecations. Images without X-Pack report none."""
    path = "/_migration/deprecations" if present.api.major >= 7 else "/_xpack/migration/deprecations"
    return tuple(dict.fromkeys(critical_deprecations(await _get_if_supported(client, path))))


def critical_deprecations(response: Mapping[str, Any]) -> Iterator[str]:
    """Yield the deprecations that need manual action, skipping settings that the operator rewrites per version."""
    for items in response.values():
        named = items.items() if isinstance(items, Mapping) else [("", items)]
        for name, issues in named:
            for issue in issues:
                if issue.get("level") == "critical" and not _resolved_by_upgrade(issue):
                    yield f"{name}: {issue['message']}" if name else str(issue["message"])


def _resolved_by_upgrade(issue: Mapping[str, Any]) -> bool:
    text = f"{issue.get('message')} {issue.get('details')}"
    ours = any(f"[{name}" in text for name in RESERVED_SETTINGS)
    return ours or issue.get("resolve_during_rolling_upgrade") is True


async def _feature_migration_status(client: Client) -> FeatureMigrationStatus:
    """Return the migration status of the system indices, which is available from 7.16 on."""
    response = await _get_if_supported(client, "/_migration/system_features?filter_path=migration_status")
    found: FeatureMigrationStatus = response.get("migration_status", "")
    return found
