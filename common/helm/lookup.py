"""Reads the records of a release from the API server."""

from __future__ import annotations

from msgspec import Struct

from common.helm.record import ReleaseRecord, UnreadableRecord, decode_record, newest_record, record_selector
from common.kube.lookup import Lookup
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import SECRET
from common.kube.secrets import secret_version

MAX_CACHED_RECORDS = 64
_decoded: dict[str, ReleaseRecord] = {}


class _Secret(Struct):
    data: dict[str, bytes] = {}


async def current_records(lookup: Lookup, namespace: str, release: str) -> list[ReleaseRecord]:
    """Return the revisions whose objects Helm can still delete. Raises Forbidden.

    An uninstall goes by the newest revision, even a failed one, and an upgrade by the deployed one.
    """
    found = await lookup.live_list(SECRET, namespace, Object, record_selector(release), only_metadata=True)
    secrets = [secret.metadata for secret in found]
    newest = newest_record({meta.name: meta.labels for meta in secrets})
    if newest is None:
        return []
    current = (meta for meta in secrets if meta.name == newest or meta.labels.get("status") == "deployed")
    return [await _read(lookup, meta, release) for meta in current]


async def _read(lookup: Lookup, meta: ObjectMeta, release: str) -> ReleaseRecord:
    version = secret_version(meta)
    if version not in _decoded:
        secret = await lookup.live(SECRET, meta.namespace, meta.name, _Secret)
        if len(_decoded) >= MAX_CACHED_RECORDS:
            del _decoded[next(iter(_decoded))]
        try:
            _decoded[version] = decode_record(secret.data if secret is not None else {})
        except UnreadableRecord:
            _decoded[version] = ReleaseRecord(release, damaged=True)
    return _decoded[version]
