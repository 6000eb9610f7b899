"""An HTTPS server on loopback that answers every request with the same JSON body."""

from __future__ import annotations

import json
import socket
import ssl
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from typing import Any

from common.features.certificates.spec import KeyPair


@contextmanager
def tls_server(
    pair: KeyPair | None,
    body: Any = None,
    client_ca: KeyPair | None = None,
) -> Iterator[int]:
    """Yield the port. Without a pair it serves plain HTTP, and with `client_ca` it requires client certificates."""
    encoded = json.dumps(body).encode()
    context = None if pair is None else server_context(pair, client_ca)

    class Handler(BaseHTTPRequestHandler):
        def handle(self) -> None:
            try:
                if context is None and self.request.recv(1, socket.MSG_PEEK) == b"\x16":  # a TLS record
                    self.request.recv(65536)
                    self.wfile.write(b"HTTP/1.1 400 Bad Request\r\n\r\n")
                    return
                if context is not None:
                    self.request.do_handshake()
                super().handle()
            except OSError:
                # Close without a reset that could discard the alert.
                with open(self.request.fileno(), "rb", closefd=False) as rest:
                    rest.read()

        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("content-type", "application/json")
            self.send_header("content-length", str(len(encoded)))
            self.end_headers()
            self.wfile.write(encoded)

        def log_message(self, *_: Any) -> None:
            """Log nothing."""

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        if context is not None:
            server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
        server.handle_error = lambda *_: None  # type: ignore[method-assign]
        thread = Thread(target=server.serve_forever, args=(0.01,), daemon=True)
        thread.start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()
            thread.join()


def server_context(pair: KeyPair, client_ca: KeyPair | None = None) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.set_alpn_protocols(["http/1.1", "h2"])  # gRPC ends a handshake that does not select h2
    with tempfile.NamedTemporaryFile() as file:
        file.write(pair.certificate + pair.key)
        file.flush()
        context.load_cert_chain(file.name)
    if client_ca is not None:
        context.load_verify_locations(cadata=client_ca.certificate.decode())
        context.verify_mode = ssl.CERT_REQUIRED
    return context
