"""Compares the data of a copy before and after the edit.

Leases expire in a copy, because no client renews them. So both sides read the same revision, which the members hash
with all its history.
"""

from __future__ import annotations

import asyncio

import msgspec
from msgspec import Struct

from common.sdk import CustomResource, JsonDict, JsonMapping, Reason, World
from common.sdk.rehearsal import Comparison
from etcd_operator.api.versions import Version, parse_version
from etcd_operator.client.cluster import EtcdError, Session, session
from etcd_operator.cluster.observe import observe_cached
from etcd_operator.tls.observation import Credentials
from etcd_operator.tls.observe import observe_tls

_HASH_SINCE = Version(3, 3, 0)
_COMPACTED = "required revision has been compacted"
_FUTURE_REVISION = "required revision is a future revision"


class MemberData(Struct, frozen=True):
    """What one member has at a revision."""

    keys: int | None = None
    """None if it does not have the revision."""
    hash: int | None = None
    compact_revision: int = 0
    """Hashes are comparable only if this is the same."""


class Fingerprint(Struct, frozen=True):
    """The data of each member, by the name of its pod."""

    revision: int
    members: dict[str, MemberData]


async def fingerprint(copy: CustomResource, before: JsonMapping | None, world: World) -> JsonDict | Reason:
    """Read every member, once the copy has nothing left to do."""
    observed = observe_cached(copy, world)
    deployed = observed.stateful_set
    progress = copy.condition("Progressing")
    if deployed is None or progress.get("reason") != "Settled":
        return Reason("WaitingForMembers", progress.get("message", "Waiting for the members"))
    addresses = {pod.name: pod.address for pod in observed.pods if pod.ready}
    running = {parse_version(member.get("version", "")) for member in copy.status.get("members", ())}
    if len(addresses) != observed.spec.size or running != {parse_version(observed.spec.version)}:
        return Reason("WaitingForMembers", f"Waiting for every member to run etcd {observed.spec.version}")
    tls = await observe_tls(observed.key, copy, observed.spec, deployed.tls_config, deployed.trust, world)
    try:
        found = await _read_members(addresses, tls.credentials, before["revision"] if before else 0)
    except EtcdError as error:
        return Reason("ClusterUnreachable", f"Cannot read the copy's data: {error}")
    return dict(msgspec.to_builtins(found))


async def _read_members(addresses: dict[str, str], credentials: Credentials | None, revision: int) -> Fingerprint:
    if not revision:
        async with session(min(addresses.values()), credentials=credentials) as member:
            revision = (await member.status()).revision

    async def read(address: str) -> MemberData:
        async with session(address, credentials=credentials) as member:
            return await read_member(member, revision)

    found = await asyncio.gather(*map(read, addresses.values()))
    return Fingerprint(revision, dict(zip(addresses, found, strict=True)))


async def read_member(member: Session, revision: int) -> MemberData:
    """Count and hash a member's keys at a revision. Raises EtcdError."""
    keys = None
    try:
        keys = await member.count_keys(revision)
        version = parse_version((await member.status()).version)
        if version is not None and version >= _HASH_SINCE:
            return MemberData(keys, *await member.hash_kv(revision))
    except EtcdError as error:
        # Older releases can read the revision of the last compaction, but not hash it (etcd-io/etcd #14457).
        if _COMPACTED not in str(error) and _FUTURE_REVISION not in str(error):
            raise
    return MemberData(keys)


def compare(before: JsonMapping, after: JsonMapping) -> Comparison:
    """Compare each member after the edit with one from before, when all had just restored the same backup."""
    earlier = msgspec.convert(before, Fingerprint)
    expected = earlier.members[min(earlier.members)]
    revision = f"revision {earlier.revision}"
    hashed = True
    for pod, found in sorted(msgspec.convert(after, Fingerprint).members.items()):
        if found.keys is None:
            return Comparison(False, f"{pod} no longer has {revision}")
        if found.keys != expected.keys:
            return Comparison(False, f"{pod} has {found.keys} keys at {revision} instead of {expected.keys}")
        if None in (found.hash, expected.hash) or found.compact_revision != expected.compact_revision:
            hashed = False
        elif found.hash != expected.hash:
            return Comparison(False, f"{pod} has the hash {found.hash} at {revision} instead of {expected.hash}")
    message = f"Every member has {expected.keys} keys at {revision}"
    if not hashed:
        return Comparison(True, message, ("The values are not compared, because etcd has no comparable hash of them",))
    return Comparison(True, f"{message}, with the same hash as before")
