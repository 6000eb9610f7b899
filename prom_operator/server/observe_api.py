"""Read the HTTP API of a Prometheus pod."""

from __future__ import annotations

from typing import NamedTuple
from urllib.parse import quote, urlencode

import msgspec

from prom_operator.server.full_disks.observation import metrics_port
from prom_operator.server.observation import Workload
from prom_operator.server.reloads.observe_reloader import Listener, Unreachable, read_metrics
from prom_operator.server.workload.pod import route_prefix

TIMEOUT_SECONDS = 20.0
MAX_RESPONSE_BYTES = 64 << 20  # the list of targets has all discovered labels of each


class _Response(msgspec.Struct):
    data: msgspec.Raw


class PodApi(NamedTuple):
    """The API of one pod."""

    address: str
    listener: Listener
    route: str = ""

    async def read(self, path: str) -> bytes:
        """Return the body of a response, or raise Unreachable."""
        return await read_metrics(self.address, self.listener, self.route + path, TIMEOUT_SECONDS, MAX_RESPONSE_BYTES)

    async def get[Data](self, path: str, type_: type[Data], **parameters: object) -> Data:
        """Return the data of a response, or raise Unreachable."""
        body = await self.read(f"/api/v1/{path}?{urlencode(parameters)}")
        try:
            return msgspec.json.decode(msgspec.json.decode(body, type=_Response).data, type=type_, strict=False)
        except msgspec.DecodeError:
            raise Unreachable(f"unexpected response from /api/v1/{path}") from None


def pod_api(observed: Workload, address: str) -> PodApi:
    """Return the API of the server's pod at an IP address."""
    tls = observed.spec.web is not None and observed.spec.web.tls_config is not None
    return PodApi(address, Listener(metrics_port(observed.names), tls), quote(route_prefix(observed.spec)))
