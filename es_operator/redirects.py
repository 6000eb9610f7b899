"""An HTTP connection that follows no redirects. Imported lazily: see client.py."""

from __future__ import annotations

import aiohttp
from elastic_transport import AiohttpHttpNode


class NoRedirectNode(AiohttpHttpNode):
    """Treats a redirect as a failed connection.

    The author of a cluster controls what its pods answer. A redirect could send the operator's PUT or DELETE to a
    cluster in another namespace, whose NetworkPolicy admits the operator. The transport has no option for this.
    """

    def _create_aiohttp_session(self) -> None:
        super()._create_aiohttp_session()
        hooks = aiohttp.TraceConfig()
        hooks.on_request_redirect.append(_refuse)
        hooks.freeze()
        if self.session is not None:
            self.session.trace_configs.append(hooks)


async def _refuse(_session: object, _context: object, redirect: aiohttp.TraceRequestRedirectParams) -> None:
    redirect.response.close()
    raise aiohttp.ClientError(f"{redirect.url.host} answered with a redirect")
