"""Ports for programs that have to be told one before they start."""

from __future__ import annotations

import socket


def free_port() -> int:
    """A port of loopback that nobody listens on, and that the kernel offers to no other listener for a minute.

    A port that was only bound and closed may go to a test beside this one before the program has started. So it is
    left in TIME_WAIT, where it can be had by its number alone, with SO_REUSEADDR, which Go and asyncio set.
    """
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_connection(server.getsockname()):
        server.accept()[0].close()
        return int(server.getsockname()[1])
