"""An in-memory fake of the etcd API that the clients use, optionally with a fault that they must detect.

It serves from threads. gRPC's asyncio support has one poller per process, and when two event loops share it, a response
can stay unread until something else wakes one of them.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import wraps
from typing import Any, Self

import grpc
from aetcd import rpc
from aetcd.rpc import kv_pb2, rpc_pb2_grpc

FAULT_AFTER_REVISIONS = 60
"""The number of correct revisions before the fault starts, so that every client is running."""
FAULT_COUNT = 5
"""The number of faulty responses. The store then behaves again, so that every client can finish."""
STALE_VERSIONS = 5
"""How many writes a stale read misses at least."""
THREADS = 32  # one per watch and per request in flight
Handler = Callable[["Store", Any, Any], Any]


def serialized(handler: Handler) -> Handler:
    """Make a handler process one request at a time."""

    @wraps(handler)
    def locked(store: Store, request: Any, context: Any) -> Any:
        with store.changed:
            return handler(store, request, context)

    return locked


class Store(rpc_pb2_grpc.KVServicer, rpc_pb2_grpc.WatchServicer):
    """The fake store. `fault` names the misbehavior that starts after FAULT_AFTER_REVISIONS revisions."""

    def __init__(self, fault: str = "") -> None:
        self.fault = fault
        self.revision = 1
        self.puts: list[Any] = []
        self.now: dict[bytes, Any] = {}
        self.changed = threading.Condition()
        self.ended = False
        self.occasions = 0
        self.injected = 0
        self._server = grpc.server(ThreadPoolExecutor(THREADS))
        rpc_pb2_grpc.add_KVServicer_to_server(self, self._server)
        rpc_pb2_grpc.add_WatchServicer_to_server(self, self._server)
        self.port = self._server.add_insecure_port("127.0.0.1:0")

    def __enter__(self) -> Self:
        self._server.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.ended = True
        self.wake()
        self._server.stop(0).wait()

    def wake(self) -> None:
        """Wake all watches."""
        with self.changed:
            self.changed.notify_all()

    def should_fail(self, fault: str, every: int = 7) -> bool:
        """Return whether to inject the fault into this request."""
        if self.fault != fault or self.revision < FAULT_AFTER_REVISIONS or self.injected >= FAULT_COUNT:
            return False
        with self.changed:
            self.occasions += 1
            injected = self.occasions % every == 0
            self.injected += injected
            return injected

    def header(self) -> Any:
        return rpc.ResponseHeader(revision=self.revision)

    def write(self, key: bytes, value: bytes, *, kept: bool = True) -> None:
        self.revision += 1
        kv = kv_pb2.KeyValue(key=key, value=value, mod_revision=self.revision)
        if kept:
            self.now[key] = kv
        self.puts.append(kv)
        self.changed.notify_all()

    @serialized
    def Put(self, request: Any, context: Any) -> Any:
        if self.should_fail("refuses"):
            context.abort(grpc.StatusCode.UNAVAILABLE, "etcdserver: leader changed")
        if self.should_fail("drops proposals"):
            context.abort(grpc.StatusCode.UNKNOWN, "raft proposal dropped")
        self.write(request.key, request.value, kept=not self.should_fail("forgets"))
        answer = rpc.PutResponse(header=self.header())
        if self.should_fail("answers too late"):
            context.abort(grpc.StatusCode.UNAVAILABLE, "etcdserver: request timed out")
        return answer

    @serialized
    def Range(self, request: Any, context: Any) -> Any:
        kvs = [
            kv for key, kv in sorted(self.now.items()) if key == request.key or request.key <= key < request.range_end
        ]
        # The previous value would be a correct answer while the write that replaced it is unacknowledged.
        versions = [] if request.range_end else [kv for kv in self.puts if kv.key == request.key]
        if len(versions) > STALE_VERSIONS and self.should_fail("reads old values"):
            kvs = versions[:1]
        header = self.header()
        if self.should_fail("answers from a fork"):
            header = rpc.ResponseHeader(revision=self.revision - 20)
        return rpc.RangeResponse(header=header, kvs=kvs[: request.limit or None], more=0 < request.limit < len(kvs))

    @serialized
    def Txn(self, request: Any, context: Any) -> Any:
        (compare,) = request.compare
        there = self.now.get(compare.key)
        if compare.target == rpc.Compare.VALUE:
            holds = there is not None and there.value < compare.value
        elif compare.target == rpc.Compare.VERSION:
            holds = there is None
        else:
            holds = (there.mod_revision if there else 0) == compare.mod_revision
        if holds or self.should_fail("compares with nothing", every=1):  # undetectable if the comparison holds anyway
            put = request.success[0].request_put
            self.write(put.key, put.value)
            return rpc.TxnResponse(header=self.header(), succeeded=True)
        found = rpc.RangeResponse(kvs=[there] if there else [])
        said = rpc.rpc_pb2.ResponseOp(response_range=found)
        return rpc.TxnResponse(header=self.header(), succeeded=False, responses=[said])

    def Watch(self, requests: Iterator[Any], context: Any) -> Iterator[Any]:
        create = next(requests).create_request
        context.add_callback(self.wake)
        with self.changed:
            missed = (i for i, kv in enumerate(self.puts) if 0 < create.start_revision <= kv.mod_revision)
            at = next(missed, len(self.puts))
            created = rpc.WatchResponse(header=self.header(), created=True)
        yield created
        while new := self.new_events(at, context):
            at += len(new)
            if self.should_fail("breaks watches", every=29):
                context.abort(grpc.StatusCode.UNAVAILABLE, "no leader")
            if self.should_fail("compacts", every=29):
                yield rpc.WatchResponse(canceled=True, compact_revision=new[-1].mod_revision + 1)
                return
            events = [kv_pb2.Event(kv=kv) for kv in new if create.key <= kv.key < create.range_end]
            if not events or self.should_fail("swallows events"):
                continue
            if self.should_fail("repeats events"):
                events *= 2
            yield rpc.WatchResponse(header=self.header(), events=events)

    def new_events(self, at: int, context: Any) -> list[Any]:
        """Return the events since a revision, or none after the client has disconnected."""
        with self.changed:
            self.changed.wait_for(lambda: len(self.puts) > at or self.ended or not context.is_active())
            return self.puts[at:]
