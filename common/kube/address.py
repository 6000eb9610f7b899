"""Pod addresses for a process that may reach pods only through forwarded ports."""

from __future__ import annotations

from collections.abc import Callable
from typing import Self

Route = Callable[[str, str, int], tuple[str, int]]
"""Maps a namespace, pod and port to a forwarded host and port."""
FORWARDING_SECONDS = 8.0
"""Added to timeouts, because each forwarded connection first opens a stream through the API server and the kubelet."""


class ForwardedAddress(str):
    """A pod's IP address that `endpoint` resolves to forwarded ports. It compares and prints as the address."""

    __slots__ = ("forward",)
    forward: Callable[[int], tuple[str, int]]

    def __new__(cls, address: str, forward: Callable[[int], tuple[str, int]]) -> Self:
        """Attach the function that forwards a port of the pod."""
        self = super().__new__(cls, address)
        self.forward = forward
        return self


def pod_address(route: Route | None, namespace: str, pod: str, address: str) -> str:
    """Return the address to pass to a client. Without a route, that is the pod's own."""
    return address if route is None else ForwardedAddress(address, lambda port: route(namespace, pod, port))


def host_and_port(address: str, port: int) -> tuple[str, int]:
    """Return the host and port to connect to."""
    return address.forward(port) if isinstance(address, ForwardedAddress) else (address, port)


def timeout_for(address: str, seconds: float) -> float:
    """Return the timeout of a request that may take `seconds` inside the cluster."""
    return seconds + FORWARDING_SECONDS if isinstance(address, ForwardedAddress) else seconds
