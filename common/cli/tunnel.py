"""Local ports that lead to pods through the API server, as `kubectl port-forward` opens them."""

from __future__ import annotations

import socket
import threading
from collections.abc import Callable
from contextlib import closing, suppress
from typing import Self
from urllib.parse import unquote, urlsplit

import websocket
from kubernetes.stream.ws_client import PortForward

from common.cli.api import Api
from common.cli.errors import CommandError
from common.kube.errors import ApiError, Unreachable, error_from_response
from common.kube.resource import POD

LOOPBACK = "127.0.0.1"
PROTOCOL = "v4.channel.k8s.io"
BUFFER_BYTES = 64 << 10


class _PortForward(PortForward):  # type: ignore[misc]
    """If either side resets the connection, the official class prints a traceback and leaves the other side open."""

    def _proxy(self) -> None:
        with suppress(OSError, websocket.WebSocketException):
            super()._proxy()
        for port in self.local_ports.values():
            port.python.close()
        self.websocket.shutdown()


def open_stream(api: Api, namespace: str, pod: str, port: int) -> PortForward:
    """Return a PortForward for one connection. Raises ApiError.

    The official client's `portforward` would drop impersonation headers, and has no timeout.
    """
    access = api.access
    url = f"ws{access.server.removeprefix('http')}{POD.path(namespace, pod, 'portforward')}?ports={port}"
    options: dict[str, object] = {"header": [f"{name}: {value}" for name, value in api.credentials()]}
    if access.proxy:
        proxy = urlsplit(access.proxy)
        options |= {"http_proxy_host": proxy.hostname, "http_proxy_port": proxy.port or 80}
        if proxy.username:
            options["http_proxy_auth"] = (unquote(proxy.username), unquote(proxy.password or ""))
    else:
        options["http_no_proxy"] = ["*"]
    tls = {"context": access.ssl_context(), "server_hostname": access.server_name}
    stream = websocket.WebSocket(sslopt={name: value for name, value in tls.items() if value})
    try:
        stream.connect(url, subprotocols=[PROTOCOL], timeout=api.timeout, redirect_limit=0, **options)  # type: ignore[no-untyped-call,unused-ignore]
    except websocket.WebSocketBadStatusException as error:
        raise error_from_response(error.status_code, error.resp_body or b"") from None
    except (websocket.WebSocketException, OSError) as error:
        raise Unreachable(f"Cannot forward port {port} of pod {pod}: {error}") from None
    stream.settimeout(None)
    return _PortForward(stream, [port])


class Tunnel:
    """A port on the loopback interface. Each connection is forwarded to the pod that `pod()` names at that time.

    A failed connection is closed and reported to `on_error`, and the tunnel stays open.
    """

    def __init__(
        self,
        api: Api,
        namespace: str,
        pod: Callable[[], str],
        port: int,
        local_port: int = 0,
        on_error: Callable[[str], None] = lambda message: None,
    ) -> None:
        self._api = api
        self._namespace = namespace
        self._pod = pod
        self._port = port
        self._on_error = on_error
        try:
            self._listener = socket.create_server((LOOPBACK, local_port))
        except OSError as error:
            raise CommandError(f"Cannot listen on {LOOPBACK}:{local_port}: {error.strerror}") from None
        self.local_port: int = self._listener.getsockname()[1]
        threading.Thread(target=self._accept, daemon=True).start()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Stop accepting connections."""
        _hang_up(self._listener)
        self._listener.close()

    def _accept(self) -> None:
        with suppress(OSError):  # the listener was closed
            while True:
                threading.Thread(target=self._serve, args=(self._listener.accept()[0],), daemon=True).start()

    def _serve(self, local: socket.socket) -> None:
        with local:
            try:
                forward = open_stream(self._api, self._namespace, self._pod(), self._port)
            except (ApiError, CommandError) as error:
                self._on_error(error.message if isinstance(error, ApiError) else str(error))
                return
            local.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            with closing(forward):
                remote = forward.socket(self._port)
                upstream = threading.Thread(target=_copy, args=(local, remote), daemon=True)
                upstream.start()
                _copy(remote, local)
                upstream.join()
            if failure := forward.error(self._port):
                self._on_error(failure)


def _copy(source: socket.socket, target: socket.socket) -> None:
    with suppress(OSError):
        while data := source.recv(BUFFER_BYTES):
            target.sendall(data)
    _hang_up(target)  # the protocol cannot close only one direction


def _hang_up(connection: socket.socket) -> None:
    with suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)


class Tunnels:
    """One tunnel for each port of a pod that is asked for, until `close`."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self._open: dict[tuple[str, str, int], Tunnel] = {}
        self.errors: dict[str, str] = {}
        """Why the last failed connection to each pod failed."""

    def route(self, namespace: str, pod: str, port: int) -> tuple[str, int]:
        """Return the host and port at which this process reaches the port of a pod."""
        key = (namespace, pod, port)
        if key not in self._open:
            self._open[key] = Tunnel(
                self._api, namespace, lambda: pod, port, on_error=lambda message: self.errors.update({pod: message})
            )
        return LOOPBACK, self._open[key].local_port

    def close(self) -> None:
        """Close all tunnels."""
        for tunnel in self._open.values():
            tunnel.close()
