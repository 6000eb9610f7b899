"""Translates a repository's settings into those that the nodes' version of repository-s3 understands."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import Failure, JsonMapping
from es_operator.api import s3_support
from es_operator.api.versions import Version
from es_operator.client.snapshots import SnapshotClient
from es_operator.repositories.observation import (
    DEFAULT_CLIENT,
    DEFAULT_REGION,
    NO_ROLE,
    ROLE_ATTRIBUTE,
    WEB_IDENTITY_CLIENT,
)
from es_operator.settings.observation import flatten_settings

ENCRYPTION = "server_side_encryption_type"
KMS_KEY = "server_side_encryption_kms_key_id"
_NODE_FIELDS = f"nodes.*.attributes.{ROLE_ATTRIBUTE},nodes.*.settings.s3.client"
_DESTINATION_SETTINGS = ("endpoint", "protocol", "region", "path_style_access", "identity_token_file")
"""The settings of the default client that are not copied to a repository with another: they decide where data goes."""


async def settings_for_nodes(
    snapshots: SnapshotClient, settings: Mapping[str, str], *, default_region: bool = True
) -> dict[str, str]:
    """Return the settings to register. Raises Failure if the version cannot do what they ask for."""
    version = snapshots.version
    adapted = _with_encryption(settings, snapshots.version)
    keyless = adapted.get("client", DEFAULT_CLIENT) == DEFAULT_CLIENT
    response = await snapshots.request("GET", f"/_nodes/settings?filter_path={_NODE_FIELDS}")
    nodes = [node for _, node in sorted(response.get("nodes", {}).items())]
    if keyless and any(node.get("attributes", {}).get(ROLE_ATTRIBUTE, NO_ROLE) != NO_ROLE for node in nodes):
        adapted["client"] = WEB_IDENTITY_CLIENT
    configured = next(filter(None, (_client_settings(node, DEFAULT_CLIENT) for node in nodes)), {})
    if adapted.get("client", DEFAULT_CLIENT) != DEFAULT_CLIENT:
        adapted |= {name: str(value) for name, value in configured.items() if name not in _DESTINATION_SETTINGS}
    clients = [_client_settings(node, adapted.get("client", DEFAULT_CLIENT)) for node in nodes]
    if (default_region and s3_support.requires_region(version)) or (version.is_opensearch and "endpoint" in adapted):
        regions = (str(client["region"]) for client in (*clients, configured) if "region" in client)
        adapted.setdefault("region", next(regions, DEFAULT_REGION))
    if "endpoint" in adapted and s3_support.defaults_to_crt_client(version):
        adapted["s3_async_client_type"] = "netty"
    regional = "region" in adapted and not s3_support.derives_endpoint_from_region(version)
    # The repository's endpoint would override one that the user has configured, such as that of a VPC.
    if regional and "endpoint" not in adapted and not any("endpoint" in client for client in clients):
        adapted["endpoint"] = aws_endpoint(adapted["region"])
    return adapted


def with_fixed_paths(settings: Mapping[str, str], version: Version) -> Mapping[str, str]:
    """Keep the shards of new indices below the base path. OpenSearch 3 would spread them over the whole bucket.

    A repository records the layout of each index, so those that it already has stay readable.
    """
    hashes_paths = version.is_opensearch and version.major >= 3
    if hashes_paths and settings.get("readonly") != "true":
        return {**settings, "shard_path_type": "FIXED"}
    return settings


def aws_endpoint(region: str) -> str:
    """Return the S3 endpoint of an AWS region."""
    return f"https://s3.{region}.amazonaws.com{'.cn' if region.startswith('cn-') else ''}"


def _client_settings(node: JsonMapping, client: str) -> dict[str, object]:
    return flatten_settings(node.get("settings", {}).get("s3", {}).get("client", {}).get(client, {}))


def _with_encryption(settings: Mapping[str, str], version: Version) -> dict[str, str]:
    """A version silently ignores the settings that it does not know, and would write unencrypted objects."""
    others = {name: value for name, value in settings.items() if name not in (ENCRYPTION, KMS_KEY)}
    if ENCRYPTION not in settings or settings.get("readonly") == "true":  # S3 decrypts without being asked
        return others
    if error := s3_support.encryption_error(version, settings[ENCRYPTION]):
        raise Failure(s3_support.DESTINATION_UNSUPPORTED, error)
    return dict(settings) if s3_support.has_encryption_types(version) else {**others, "server_side_encryption": "true"}
