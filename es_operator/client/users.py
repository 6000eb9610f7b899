"""The security API calls for user resources: their effective roles, API keys and tokens."""

from __future__ import annotations

from collections.abc import Iterable
from urllib.parse import quote

from common.sdk import JsonDict
from common.sdk.users import is_generated
from es_operator.auth.observation import ELASTIC_USER
from es_operator.client.cluster import LONG_TIMEOUT_SECONDS, TIMEOUT_SECONDS, Client, RequestFailed

FILE_REALM = "file1"
_API_KEYS = "/_security/api_key"
_TOKENS = "/_security/oauth2/token"
_NOT_RECOVERED_BLOCK_ID = "1"
_SERVICE_OFF = ("not enabled", "license is non-compliant")
"""The status of these errors differs between versions. Nodes accept no credential of a service that is off."""


async def own_index_patterns(client: Client) -> set[str]:
    """Return the index patterns in the roles that an Elasticsearch node has loaded for the client's user."""
    body = await client.request("GET", "/_security/user/_privileges?filter_path=indices.names")
    return {name for entry in body.get("indices", ()) for name in entry["names"]}


async def own_roles(client: Client, *, opensearch: bool) -> set[str]:
    """Return the roles of the client's user. OpenSearch lists only those that exist on the node."""
    path = "/_plugins/_security/authinfo" if opensearch else "/_security/_authenticate"
    return set((await client.request("GET", path))["roles"])


async def role_exists(client: Client, name: str) -> bool:
    """Whether an Elasticsearch role is built in or was created through the API."""
    return bool(await _request(client, "GET", f"/_security/role/{quote(name, safe='')}"))


async def security_indices(client: Client) -> tuple[str, ...]:
    """Return the UUIDs of the indices that store API keys and tokens. They are created on first use.

    Raises RequestFailed until a new master has recovered the cluster state, which lists no index before that.
    """
    path = "/_cluster/state/metadata,blocks/.security*"
    fields = f"metadata.indices.*.settings.index.uuid,blocks.global.{_NOT_RECOVERED_BLOCK_ID}.retryable"
    body = await client.request("GET", f"{path}?expand_wildcards=all&filter_path={fields}")
    if _NOT_RECOVERED_BLOCK_ID in body.get("blocks", {}).get("global", ()):
        raise RequestFailed(path, 503, {"error": "the cluster state is not recovered yet"})
    indices = body.get("metadata", {}).get("indices", {})
    return tuple(sorted(index["settings"]["index"]["uuid"] for index in indices.values()))


async def oldest_api_keys(client: Client, now: float) -> dict[str, float]:
    """Return when the oldest valid API key of each file realm user was created."""
    fields = ",".join(f"api_keys.{name}" for name in ("username", "creation", "expiration", "invalidated"))
    body = await _request(client, "GET", f"{_API_KEYS}?realm_name={FILE_REALM}&filter_path=error,{fields}") or {}
    oldest: dict[str, float] = {}
    for key in body.get("api_keys", ()):
        expired = "expiration" in key and key["expiration"] / 1000 < now
        if not key["invalidated"] and not expired:
            created = key["creation"] / 1000
            oldest[key["username"]] = min(created, oldest.get(key["username"], created))
    return oldest


async def invalidate(client: Client, key_owners: Iterable[str], token_owners: Iterable[str]) -> None:
    """Invalidate the API keys and the tokens of users. A failure for one is raised after the others are done.

    6.8 fails while a user has a valid token without a refresh token.
    """
    failures = []
    for path, owners in ((_API_KEYS, key_owners), (_TOKENS, token_owners)):
        for owner in owners:
            try:
                result = await _request(client, "DELETE", path, _selection(owner), LONG_TIMEOUT_SECONDS)
            except RequestFailed as error:
                failures.append(error)
                continue
            if result is None:
                break
            if count := result.get("error_count"):
                failures.append(RequestFailed(path, 500, {"error": f"{count} credentials of {owner} are still valid"}))
    if failures:
        raise failures[0]


def _selection(owner: str) -> JsonDict:
    """A name from spec.auth can belong to someone else in another realm.

    For the other users, no realm is named, because a key that was created with a key or before a takeover can have
    another one.
    """
    is_unique = is_generated(owner) or owner == ELASTIC_USER
    return {"username": owner} if is_unique else {"username": owner, "realm_name": FILE_REALM}


async def _request(
    client: Client, method: str, path: str, body: object = None, timeout: float = TIMEOUT_SECONDS
) -> JsonDict | None:
    """Return the response, which is empty if nothing was found, or None if the service is off."""
    try:
        response: JsonDict = await client.request(method, path, body, timeout)
    except RequestFailed as error:
        if error.status == 404:
            return {}
        if any(text in str(error) for text in _SERVICE_OFF):
            return None
        raise
    return response
