"""Runs the read-only checks that precede a major upgrade."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from common.sdk import JsonMapping
from es_operator.api.versions import FIRST_WITH_READ_ONLY_INDICES, Version
from es_operator.client.cluster import Client, RequestFailed, Unreachable
from es_operator.settings.objects import is_reserved_setting
from es_operator.settings.observation import MINIMUM_MASTERS_SETTING
from es_operator.upgrade.observation import FeatureMigrationStatus, UpgradeObservation

CHECK_TIMEOUT_SECONDS = 30.0  # the deprecation check queries every node
OPENSEARCH_VERSION_BIT = 1 << 27
VERSION_CREATED_SETTING = "index.version.created"
VERIFIED_READ_ONLY_SETTING = "index.verified_read_only"
COMPATIBILITY_SETTING = "index.version.compatibility"
"""Set on an archive index, which is restored from a much older snapshot. It then counts instead of the creation."""
NO_SUCH_API = (400, 404, 405)  # depending on which other route the path matches
_DEPRECATED_SETTING = re.compile(r"[Ss]etting \[([^]]+)\]")
_IMPLICITLY_DISABLED_SECURITY = "[xpack.security.enabled] setting will always default to"


async def observe_upgrade(client: Client, present: Version, desired: Version) -> UpgradeObservation:
    """Find out what blocks an upgrade from `present` to `desired`."""
    try:
        incompatible = await _incompatible_indices(client, desired)
    except (Unreachable, RequestFailed) as error:
        return UpgradeObservation(error=str(error))
    deprecated: tuple[str, ...] = ()
    try:
        deprecated = await _deprecations(client, present)
        features = await _feature_migration_status(client)
    except (Unreachable, RequestFailed) as error:
        return UpgradeObservation(incompatible_indices=incompatible, deprecated=deprecated, migration_error=str(error))
    return UpgradeObservation(incompatible_indices=incompatible, deprecated=deprecated, features=features)


async def _get_if_supported(client: Client, path: str) -> JsonMapping:
    """Return the response, which is empty if the node lacks this API. Raises RequestFailed on any other error."""
    status, body = await client.send("GET", path, timeout=CHECK_TIMEOUT_SECONDS)
    if status >= 400 and status not in NO_SUCH_API:
        raise RequestFailed(path, status, body)
    return body if status < 400 and isinstance(body, Mapping) else {}


async def _incompatible_indices(client: Client, desired: Version) -> tuple[str, ...]:
    """Return the indices from two majors earlier, which stop a node from starting. 9 accepts read-only ones."""
    names = f"{VERSION_CREATED_SETTING},{COMPATIBILITY_SETTING},{VERIFIED_READ_ONLY_SETTING}"
    path = f"/_all/_settings/{names}?expand_wildcards=all&flat_settings=true&filter_path=*.settings"
    found = await _get_if_supported(client, path)
    return tuple(sorted(name for name, index in found.items() if not _is_compatible(index["settings"], desired)))


def _is_compatible(settings: JsonMapping, desired: Version) -> bool:
    """Whether the desired version can open an index. A version of 6082399 means 6.8.23.

    Source: Elasticsearch, IndexMetadataVerifier.
    """
    version = int(settings.get(COMPATIBILITY_SETTING) or settings.get(VERSION_CREATED_SETTING, 0))
    behind = desired.major - _created_major(version, desired)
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


def critical_deprecations(response: JsonMapping) -> Iterator[str]:
    """Yield the deprecations that need manual action, skipping settings that the operator rewrites per version."""
    for section, items in response.items():
        named = items.items() if isinstance(items, Mapping) else [("", items)]
        for name, issues in named:
            for issue in issues:
                if issue.get("level") == "critical" and not _resolved_by_upgrade(section, issue):
                    yield f"{name}: {issue['message']}" if name else str(issue["message"])


def _resolved_by_upgrade(section: str, issue: JsonMapping) -> bool:
    """Whether an item is about one of the operator's settings. One that only recommends such a setting is not."""
    subject = _DEPRECATED_SETTING.match(str(issue.get("message")))
    if subject is not None and section == "node_settings" and is_reserved_setting(subject[1]):
        return True
    if subject is not None and subject[1] == MINIMUM_MASTERS_SETTING:
        return True
    security_off = _IMPLICITLY_DISABLED_SECURITY in str(issue.get("details"))
    return security_off or issue.get("resolve_during_rolling_upgrade") is True


async def _feature_migration_status(client: Client) -> FeatureMigrationStatus:
    """Return the migration status of the system indices, which is available from 7.16 on."""
    response = await _get_if_supported(client, "/_migration/system_features?filter_path=migration_status")
    found: FeatureMigrationStatus = response.get("migration_status", "")
    return found
