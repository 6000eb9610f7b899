"""Serves the reports of the streamer and of a standby. aiohttp would take a seventh of the streamer's memory."""

from __future__ import annotations

import socket
import socketserver
from collections.abc import Callable, Mapping
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler

REQUEST_TIMEOUT_SECONDS = 10


def create_server(
    address: str, port: int, pages: Mapping[str, Callable[[], tuple[str, bytes]]]
) -> socketserver.ThreadingTCPServer:
    """Listen on an address, or on all IPv4 and IPv6 addresses if it is empty. A page returns its type and body."""

    class Handler(BaseHTTPRequestHandler):
        timeout = REQUEST_TIMEOUT_SECONDS

        def do_GET(self) -> None:
            path = self.path.partition("?")[0]
            if path == "/healthz":
                self._send("text/plain", b"ok\n")
            elif path in pages:
                self._send(*pages[path]())
            else:
                self.send_error(HTTPStatus.NOT_FOUND)

        def _send(self, content_type: str, body: bytes) -> None:
            self.send_response(HTTPStatus.OK)
            self.send_header("Content-Type", content_type)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_: object) -> None:
            """Log no requests."""

    dual = not address and socket.has_dualstack_ipv6()
    server = socketserver.ThreadingTCPServer((address, port), Handler, bind_and_activate=False)
    server.daemon_threads = True
    server.socket.close()
    family = socket.AF_INET6 if dual or ":" in address else socket.AF_INET
    server.socket = socket.create_server((address, port), family=family, dualstack_ipv6=dual)
    return server
