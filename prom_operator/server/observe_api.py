"""Read the HTTP API of a Prometheus pod."""

from __future__ import annotations

from typing import NamedTuple
from urllib.parse import urlencode

import msgspec

from prom_operator.server.reloads.observe_reloader import Listener, Unreachable, read_metrics

TIMEOUT_SECONDS = 20.0
MAX_RESPONSE_BYTES = 64 << 20  # the list of targets has all discovered labels of each


class _Response(msgspec.Struct):
    data: msgspec.Raw


class PodApi(NamedTuple):
    """The API of one pod."""

    address: str
    listener: Listener
    route: str = ""

    async def get[Data](self, path: str, type_: type[Data], **parameters: object) -> Data:
        """Return the data of a response, or raise Unreachable."""
        url = f"{self.route}/api/v1/{path}?{urlencode(parameters)}"
        body = await read_metrics(self.address, self.listener, url, TIMEOUT_SECONDS, MAX_RESPONSE_BYTES)
        try:
            return msgspec.json.decode(msgspec.json.decode(body, type=_Response).data, type=type_, strict=False)
        except msgspec.DecodeError:
            raise Unreachable(f"unexpected response from /api/v1/{path}") from None
