"""The network between the operator and the nodes. The official client's real transport runs on top of it."""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from typing import Any
from unittest.mock import patch

import elastic_transport
import msgspec
from elastic_transport import ApiResponseMeta, AsyncTransport, BaseAsyncNode, HttpHeaders, NodeConfig
from elastic_transport._node import NodeApiResponse

from common.kube.errors import ApiError
from common.kube.resource import POD
from tests.support.simulation.cluster import Kubernetes
from tests.support.simulation.es.elasticsearch import Elasticsearch
from tests.support.simulation.es.http_api import Api, Response
from tests.support.simulation.es.node import Node
from tests.support.simulation.gate import Gate
from tests.support.simulation.objects import Objects

JSON = HttpHeaders({"content-type": "application/json"})


class Network:
    """Routes requests to the simulated nodes by pod IP."""

    def __init__(self, kube: Objects, kubernetes: Kubernetes, es: Elasticsearch, gate: Gate) -> None:
        self._kube = kube
        self._kubernetes = kubernetes
        self._es = es
        self._api = Api(es)
        self._gate = gate
        self.requests = 0
        """The number of requests so far, including refused ones."""

    def node(self, address: str) -> Node | None:
        """Return the node that is reachable at an address."""
        for pod in self._kube.of(POD).values():
            if pod.status.pod_ip == address:
                machine = self._kubernetes.nodes.get(pod.spec.node_name)
                return self._es.running.get(pod.metadata.uid) if machine and not machine.unreachable else None
        return None

    def send(self, address: str, method: str, path: str, body: bytes | None) -> Response:
        """Send a request to an address. Raises the same errors as a real connection."""
        self.requests += 1
        node = self.node(address)
        given = None if body is None else msgspec.json.decode(body)
        if node is None:
            raise elastic_transport.ConnectionError("connection refused")
        if method == "GET":
            return self._api.respond(node, method, path)
        what = f"{method} {path.partition('?')[0]}{'' if given is None else f' {given}'}"
        try:
            self._gate.before(what)
            response = self._api.respond(node, method, path, given)
            self._gate.after(what)
        except ApiError:
            raise elastic_transport.ConnectionTimeout("the request timed out") from None
        return response

    def connected(self) -> AbstractContextManager[None]:
        """Connect the operator to the simulated nodes."""
        return routed_to(self.send, self._es.rng)


@contextmanager
def routed_to(send: Callable[[str, str, str, bytes | None], Response], rng: random.Random) -> Iterator[None]:
    """Pass the requests of every transport that is created in this block to `send`."""

    class Connection(BaseAsyncNode):
        """A connection to one address."""

        async def perform_request(
            self,
            method: str,
            target: str,
            body: bytes | None = None,
            headers: Any = None,
            request_timeout: Any = None,
        ) -> NodeApiResponse:
            status, payload = send(self.host, method, target, body)
            meta = ApiResponseMeta(status, "1.1", JSON, 0.0, self.config)
            return NodeApiResponse(meta, msgspec.json.encode(payload))

        async def close(self) -> None:
            """Do nothing, because there is no socket."""

    def transport(nodes: Sequence[NodeConfig], **more: Any) -> AsyncTransport:
        shuffled = rng.sample(nodes, len(nodes))  # the transport's own shuffle, but seeded
        return AsyncTransport(shuffled, **{**more, "node_class": Connection, "randomize_nodes_in_pool": False})

    with patch.object(elastic_transport, "AsyncTransport", transport):
        yield
