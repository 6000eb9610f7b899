"""HTTPS to a pod through a port forward, so that TLS terminates at the pod.

The API server's proxy cannot present a client certificate, so it does not work for pods that require one.
"""

from __future__ import annotations

import base64
import json
import ssl
import tempfile
import weakref
from collections.abc import Mapping
from http.client import HTTPConnection
from typing import Any

from kubernetes.client import CoreV1Api
from kubernetes.stream import portforward

from common.kube.tls import verify_like_kubectl
from deploy.install.cluster import api_client


class Forwarded(HTTPConnection):
    """An HTTPS connection to one port of a pod, which stays open until `close`."""

    def __init__(
        self, kubeconfig: str, namespace: str, pod: str, port: int, context: ssl.SSLContext, name: str, seconds: float,
        headers: Mapping[str, str] | None = None,
    ) -> None:  # fmt: skip
        super().__init__(name, port, timeout=seconds)
        self._pod = (pod, namespace)
        self._kubeconfig = kubeconfig
        self._context = context
        self._headers = {"Content-Type": "application/json", **(headers or {})}

    def connect(self) -> None:
        """Forward the port and perform the TLS handshake."""
        # Use a separate client, because the official one replaces its `request` method while it opens a stream.
        core = CoreV1Api(api_client(self._kubeconfig))
        forward = portforward(core.connect_get_namespaced_pod_portforward, *self._pod, ports=str(self.port))
        # The official client leaks the socket if the server ends the stream, for example when the pod is deleted.
        weakref.finalize(forward.websocket, forward.websocket.sock.close)
        plain = forward.socket(self.port)
        plain.settimeout(self.timeout)
        self.sock = self._context.wrap_socket(plain, server_hostname=self.host)

    def ask(self, method: str, path: str, body: Any) -> Any:
        """Send a request and return the decoded response. Raises OSError or HTTPException on failure."""
        self.request(method, path, None if body is None else json.dumps(body), self._headers)
        response = self.getresponse()
        text = response.read()
        if response.status >= 300:
            raise OSError(f"{path}: {response.status} {text.decode(errors='replace')[:200]}")
        return json.loads(text)


def context_of(secret: Mapping[str, Any]) -> ssl.SSLContext:
    """Build a mutual TLS context from a Secret with ca.crt, tls.crt and tls.key."""
    data = {name: base64.b64decode(value) for name, value in secret["data"].items()}
    context = verify_like_kubectl(ssl.create_default_context(cadata=data["ca.crt"].decode()))
    with tempfile.NamedTemporaryFile() as pair:  # the ssl module loads keys only from files
        pair.write(data["tls.crt"] + b"\n" + data["tls.key"])
        pair.flush()
        context.load_cert_chain(pair.name)
    return context
