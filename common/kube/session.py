"""An HTTP session that authenticates every request to the API server."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import aiohttp
from yarl import URL

from common.kube.config import Access
from common.kube.errors import Unauthorized
from common.kube.kubeconfig import ConfigError


class Session:
    """Wraps an aiohttp session, and offers the part of its interface that Transport and kopf use.

    `connect` creates that session. `on_retry(method)` is called for each 401 that the caller does not see.
    """

    def __init__(
        self, access: Access, connect: Callable[[], aiohttp.ClientSession], on_retry: Callable[[str], None]
    ) -> None:
        self._access = access
        self._on_retry = on_retry
        self._ssl = access.ssl_context()
        self._certificate = access.certificate
        self._http = connect()
        self.headers = self._http.headers

    @property
    def closed(self) -> bool:
        """Whether close() has been called."""
        return self._http.closed

    async def close(self) -> None:
        """Close all connections."""
        await self._http.close()

    async def request(
        self, method: str, url: str | URL, *, headers: Mapping[str, str] | None = None, **options: Any
    ) -> aiohttp.ClientResponse:
        """Send a request, and repeat it once after a 401 if there are new credentials.

        Raises Unauthorized if the exec plugin fails.
        """
        sent = await self._authenticate()
        response = await self._send(method, url, headers, options)
        if response.status != 401:
            return response
        await response.read()  # releases the connection; the caller can still read the body
        if sent == self._credentials():  # otherwise a concurrent request has already replaced them
            self._access.invalidate()
        if sent == await self._authenticate():
            return response
        self._on_retry(method)
        return await self._send(method, url, headers, options)

    def _credentials(self) -> tuple[dict[str, str], bytes | None]:
        return self._access.headers(), self._access.certificate

    async def _authenticate(self) -> tuple[dict[str, str], bytes | None]:
        try:
            await self._access.authenticate()
            if self._certificate != self._access.certificate:
                # aiohttp pools connections by SSL context, so those of the previous certificate are not reused.
                self._ssl = self._access.ssl_context()
                self._certificate = self._access.certificate
        except ConfigError as error:
            raise Unauthorized(401, "Unauthorized", str(error)) from None
        return self._credentials()

    async def _send(
        self, method: str, url: str | URL, headers: Mapping[str, str] | None, options: Mapping[str, Any]
    ) -> aiohttp.ClientResponse:
        return await self._http.request(
            method,
            url,
            headers={**self._access.headers(), **(headers or {})},
            ssl=self._ssl or True,
            server_hostname=self._access.server_name,
            **options,
        )
