"""Node selection, redirects, failed handshakes and size limits. Import it lazily: it loads elastic_transport."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import aiohttp
from elastic_transport import AiohttpHttpNode, BaseNode, NodeSelector, TransportError

from common.sdk.certificates import HandshakeError, find_handshake_error
from common.sdk.kube import read_body

MAX_RESPONSE_BYTES = 32 << 20  # a shard takes up to 250 bytes of the shard list


class StickyNodeSelector(NodeSelector):
    """Keeps using the same node for as long as it responds.

    The default is round robin. A node can run without being in the cluster, for example after newer nodes rejected it,
    and its share of the responses would then report that there is no master.
    """

    def select(self, nodes: Sequence[BaseNode]) -> BaseNode:
        """Return the first live node. The pool moves a failed node to the end."""
        return nodes[0]


class NoRedirectNode(AiohttpHttpNode):
    """Treats a redirect as a failed connection.

    The author of a cluster controls what its pods answer. A redirect could send the operator's PUT or DELETE to a
    cluster in another namespace, whose NetworkPolicy admits the operator. The transport has no option for this.
    """

    def _create_aiohttp_session(self) -> None:
        super()._create_aiohttp_session()
        hooks = aiohttp.TraceConfig()
        hooks.on_request_redirect.append(_reject_redirect)
        hooks.freeze()
        if self.session is not None:
            self.session.trace_configs.append(hooks)


async def _reject_redirect(_session: object, _context: object, redirect: aiohttp.TraceRequestRedirectParams) -> None:
    redirect.response.close()
    raise aiohttp.ClientError(f"{redirect.url.host} responded with a redirect")


class HandshakeRecordingNode(NoRedirectNode):
    """A node that keeps the handshake error of its last request, which a failover would hide."""

    handshake_error: HandshakeError | None = None

    async def perform_request(self, *args: Any, **kwargs: Any) -> Any:  # type: ignore[override]  # as in its base
        """Send a request, and record whether its handshake failed."""
        self.handshake_error = None
        try:
            return await super().perform_request(*args, **kwargs)
        except TransportError as error:
            self.handshake_error = next(filter(None, map(find_handshake_error, error.errors)), None)
            raise


class _LimitedResponse(aiohttp.ClientResponse):
    async def read(self) -> bytes:
        return await read_body(self, MAX_RESPONSE_BYTES)


class LimitedNode(HandshakeRecordingNode):
    """Raises ResponseTooLarge, which the transport passes on without marking the node as dead or trying another."""

    def _create_aiohttp_session(self) -> None:
        super()._create_aiohttp_session()
        if self.session is not None:
            self.session._response_class = _LimitedResponse  # the transport takes no arguments for its session
