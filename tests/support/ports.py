"""Free ports for programs that need a port number before they start."""

from __future__ import annotations

import socket


def free_port() -> int:
    """Return an unused loopback port that the kernel will not assign to another listener for a minute.

    A port that is only bound and closed could go to a concurrent test before the program starts. This one is left in
    TIME_WAIT, so it can be bound only by number and with SO_REUSEADDR, which Go and asyncio set.
    """
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_connection(server.getsockname()):
        server.accept()[0].close()
        return int(server.getsockname()[1])
