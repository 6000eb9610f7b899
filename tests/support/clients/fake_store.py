"""As much of etcd as these clients use, in memory: honest, or with one of the faults that they are there to find.

It serves from threads: gRPC's asyncio has one poller for the whole process, and where two event loops share it, an
answer can lie unread until something else wakes one of them.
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

LIE_AFTER = 60
"""Revisions that are honest, so that every client has begun."""
LIES = 5
"""Then it is honest again, so that the end of the run is told to everybody."""
THREADS = 32  # one for each watch, and for each request under way
Handler = Callable[["Store", Any, Any], Any]


def alone(handler: Handler) -> Handler:
    """One request at a time, as a store applies them."""

    @wraps(handler)
    def locked(store: Store, request: Any, context: Any) -> Any:
        with store.changed:
            return handler(store, request, context)

    return locked


class Store(rpc_pb2_grpc.KVServicer, rpc_pb2_grpc.WatchServicer):
    """`fault` names what goes wrong once LIE_AFTER revisions are there."""

    def __init__(self, fault: str = "") -> None:
        self.fault = fault
        self.revision = 1
        self.puts: list[Any] = []
        self.now: dict[bytes, Any] = {}
        self.before: dict[bytes, Any] = {}
        self.changed = threading.Condition()
        self.ended = False
        self.occasions = 0
        self.lies = 0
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
        """Let every watch look again."""
        with self.changed:
            self.changed.notify_all()

    def lie(self, fault: str, every: int = 7) -> bool:
        """Whether to lie now."""
        if self.fault != fault or self.revision < LIE_AFTER or self.lies >= LIES:
            return False
        with self.changed:
            self.occasions += 1
            lies = self.occasions % every == 0
            self.lies += lies
            return lies

    def header(self) -> Any:
        return rpc.ResponseHeader(revision=self.revision)

    def write(self, key: bytes, value: bytes, *, kept: bool = True) -> None:
        self.revision += 1
        kv = kv_pb2.KeyValue(key=key, value=value, mod_revision=self.revision)
        if kept:
            self.before[key] = self.now.get(key)
            self.now[key] = kv
        self.puts.append(kv)
        self.changed.notify_all()

    @alone
    def Put(self, request: Any, context: Any) -> Any:
        if self.lie("refuses"):
            context.abort(grpc.StatusCode.UNAVAILABLE, "etcdserver: leader changed")
        if self.lie("drops proposals"):
            context.abort(grpc.StatusCode.UNKNOWN, "raft proposal dropped")
        self.write(request.key, request.value, kept=not self.lie("forgets"))
        answer = rpc.PutResponse(header=self.header())
        if self.lie("answers too late"):
            context.abort(grpc.StatusCode.UNAVAILABLE, "etcdserver: request timed out")
        return answer

    @alone
    def Range(self, request: Any, context: Any) -> Any:
        kvs = [
            kv for key, kv in sorted(self.now.items()) if key == request.key or request.key <= key < request.range_end
        ]
        if not request.range_end and kvs and self.lie("reads old values"):
            kvs = [kv for kv in (self.before[request.key],) if kv is not None]
        header = self.header()
        if self.lie("answers from a fork"):
            header = rpc.ResponseHeader(revision=self.revision - 20)
        return rpc.RangeResponse(header=header, kvs=kvs[: request.limit or None], more=0 < request.limit < len(kvs))

    @alone
    def Txn(self, request: Any, context: Any) -> Any:
        (compare,) = request.compare
        there = self.now.get(compare.key)
        if compare.target == rpc.Compare.VALUE:
            holds = there is not None and there.value < compare.value
        elif compare.target == rpc.Compare.VERSION:
            holds = there is None
        else:
            holds = (there.mod_revision if there else 0) == compare.mod_revision
        if holds or self.lie("compares with nothing", every=1):  # where it holds, nobody could tell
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
        while new := self.news(at, context):
            at += len(new)
            if self.lie("breaks watches", every=29):
                context.abort(grpc.StatusCode.UNAVAILABLE, "no leader")
            if self.lie("compacts", every=29):
                yield rpc.WatchResponse(canceled=True, compact_revision=new[-1].mod_revision + 1)
                return
            events = [kv_pb2.Event(kv=kv) for kv in new if create.key <= kv.key < create.range_end]
            if not events or self.lie("swallows events"):
                continue
            if self.lie("repeats events"):
                events *= 2
            yield rpc.WatchResponse(header=self.header(), events=events)

    def news(self, at: int, context: Any) -> list[Any]:
        """What was written since; nothing once nobody listens any more."""
        with self.changed:
            self.changed.wait_for(lambda: len(self.puts) > at or self.ended or not context.is_active())
            return self.puts[at:]
