"""The upstream prometheus-operator, built from its released Go module and measured in the same way."""

from __future__ import annotations

from typing import Self

import aiohttp

from common.limits.metrics import parse_samples
from deploy.local.builds import BUILDS, build_all
from tests.bench.process import OperatorProcess
from tests.parity.live import Server

PROGRAM = BUILDS["prometheus-operator"]

_THROTTLED = "prometheus_operator_kubernetes_client_rate_limiter_duration_seconds_sum"


class PrometheusOperator(OperatorProcess):
    """The upstream process. It needs its CRDs, and `in_a_pod`."""

    ready_path = "/metrics"

    def command(self, address: str) -> list[str]:
        """Return the command line."""
        return [str(PROGRAM.output / "operator"), "--web.listen-address", address]

    async def throttled_seconds(self) -> float:
        """Return the time that requests have waited for its rate limiters, from its own metrics."""
        async with aiohttp.ClientSession() as session, session.get(f"http://{self.address}/metrics") as answer:
            waits = parse_samples(await answer.read(), [_THROTTLED], limit=None)
        if not waits:
            raise RuntimeError("prometheus-operator exports no metric for its rate limiter")
        return sum(wait.value for wait in waits)

    async def __aenter__(self) -> Self:
        build_all([PROGRAM])
        Server(self._kubeconfig).install_types()
        return await super().__aenter__()
