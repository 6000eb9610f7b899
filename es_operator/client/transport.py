"""Node selection and redirect handling. Import this module lazily: it loads elastic_transport."""

from __future__ import annotations

from collections.abc import Sequence

import aiohttp
from elastic_transport import AiohttpHttpNode, BaseNode, NodeSelector


class StickyNodeSelector(NodeSelector):
    """The one that answered last, for as long as it does.

    The transport asks all in turn otherwise. A node may run and not be in the cluster, as one that the newer ones shut
    out: of every few answers one would be that there is no master.
    """

    def select(self, nodes: Sequence[BaseNode]) -> BaseNode:
        """One that failed comes last when it is tried again."""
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
    raise aiohttp.ClientError(f"{redirect.url.host} answered with a redirect")
