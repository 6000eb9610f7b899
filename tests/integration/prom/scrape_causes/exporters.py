"""Scrape targets on loopback that answer well, or fail in the ways that real exporters do."""

import socket
import threading
from contextlib import ExitStack, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import NamedTuple

from tests.support import certificates
from tests.support.ports import free_port
from tests.support.tls_server import server_context

METRICS = b"orders_total 3\nrefunds_total 1\n"
TEXT = "text/plain; version=0.0.4"
PAGES = {
    "/metrics": (200, TEXT, METRICS),
    "/login": (200, "text/html", b"<html><body>Sign in</body></html>"),
    "/untyped": (200, "application/octet-stream", METRICS),
    "/private": (401, TEXT, b""),
    "/denied": (403, TEXT, b""),
}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        status, content_type, body = PAGES.get(self.path, (404, TEXT, b""))
        self.send_response(status)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        with suppress(OSError):
            self.wfile.write(body)

    def log_message(self, *_):
        pass


class Ports(NamedTuple):
    http: int
    https: int
    """Its certificate names no IP address, and its CA is its own."""
    silent: int
    closed: int


@contextmanager
def exporters():
    with ExitStack() as stack:
        plain, secure = (stack.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), Handler)) for _ in range(2))
        pair = certificates.certificate("exporter", names=["exporter.example"])
        secure.socket = server_context(pair).wrap_socket(secure.socket, server_side=True)
        for server in (plain, secure):
            threading.Thread(target=server.serve_forever, daemon=True).start()
            stack.callback(server.shutdown)
        silent = stack.enter_context(socket.create_server(("127.0.0.1", 0), backlog=1024))
        yield Ports(plain.server_port, secure.server_port, silent.getsockname()[1], free_port())
