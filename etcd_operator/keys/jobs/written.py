"""Finds the keys that an interrupted write may have reached.

A key that was recreated and then deleted by a client compares like one that was never written. Only etcd's history
shows the difference.
"""

from __future__ import annotations

import threading

import grpc  # type: ignore[import-untyped]

from common.sdk import Failure
from etcd_operator.backup.jobs.source import Candidate, SnapshotClient
from etcd_operator.keys.result import CANNOT_RESUME
from etcd_operator.stream.jobs.streamer.backlog import Backlog
from etcd_operator.stream.jobs.streamer.source import Compacted, Connection, MessageTooLarge, etcd_failure

PROBE_SECONDS = 5.0


def read_written_keys(client: SnapshotClient, member: Candidate, since: int) -> set[bytes]:
    """Return the keys that were put or deleted after a revision. Raises Failure."""
    try:
        with client.channel(member.url) as channel:
            etcd = Connection(channel, member)
            try:
                etcd.confirm()
                threading.Thread(target=etcd.keep_probing, args=(PROBE_SECONDS,), daemon=True).start()
                return _watch(etcd, since, etcd.revision)
            finally:
                etcd.close()
    except grpc.RpcError as error:
        raise etcd_failure(member.url, error) from None
    except Compacted:
        raise _cannot_resume("etcd has compacted its history") from None
    except MessageTooLarge:
        raise _cannot_resume("a later write is too large to read") from None


def _watch(etcd: Connection, since: int, until: int) -> set[bytes]:
    """Watch all keys, because only the event of the last revision shows that the answer is complete."""
    keys: set[bytes] = set()
    if until <= since:
        return keys
    if etcd.is_compacted_at(since + 1):  # the watch might never respond
        raise Compacted(since + 1)
    if not Backlog(etcd, PROBE_SECONDS).is_affordable(since):
        raise _cannot_resume("reading the later writes would stall etcd")
    with etcd.watch(since + 1) as responses:
        for response in responses:
            keys.update(event.kv.key for event in response.events)
            if response.events[-1].kv.mod_revision >= until and not response.fragment:
                break
    return keys


def _cannot_resume(cause: str) -> Failure:
    problem = f"The restore was interrupted, and cannot tell which keys clients have deleted since, because {cause}"
    return Failure(CANNOT_RESUME, f"{problem}. Restore the keys again")
