"""HTTP access to application pods from outside the cluster, in plain text or with TLS credentials from Secrets."""

from __future__ import annotations

import threading
from collections.abc import Callable, Mapping
from contextlib import suppress
from http.client import HTTPException
from typing import Any

from deploy.install.cluster import Cluster
from deploy.install.elastic import PORT as ELASTICSEARCH_PORT
from deploy.install.elastic import login
from deploy.install.forward import Forwarded, context_of

ETCD_PORT = 2379
TIMEOUT_SECONDS = 5.0

Dial = Callable[[str], Forwarded | None]
"""Opens a TLS connection to a pod, or returns None if the application does not use TLS."""


class Gateway:
    """Sends requests to one port of an application's pods."""

    def __init__(self, cluster: Cluster, namespace: str, port: int, dial: Dial) -> None:
        self._cluster = cluster
        self._namespace = namespace
        self._port = port
        self._dial = dial
        self._local = threading.local()

    def ask(self, method: str, pod: str, path: str, body: Mapping[str, Any] | None = None) -> Any:
        """Send a request to a pod and return the decoded response."""
        cache: dict[str, Forwarded] = self._local.__dict__.setdefault("connections", {})
        if (connection := cache.pop(pod, None)) is not None:
            with suppress(OSError):  # the pod may have been replaced, so reconnect
                return self._send(cache, pod, connection, method, path, body)
        connection = self._dial(pod)
        if connection is not None:
            return self._send(cache, pod, connection, method, path, body)
        return self._cluster.ask_pod(
            self._namespace, pod, self._port, path, method=method, body=body, timeout=TIMEOUT_SECONDS
        )

    def _send(
        self,
        cache: dict[str, Forwarded],
        pod: str,
        connection: Forwarded,
        method: str,
        path: str,
        body: Mapping[str, Any] | None,
    ) -> Any:
        """Send a request over a connection, and cache the connection if the request succeeds."""
        try:
            response = connection.ask(method, path, body)
        except (OSError, HTTPException) as error:
            connection.close()
            raise OSError(f"{pod}: {type(error).__name__}: {error}") from None
        cache[pod] = connection
        return response


def etcd(cluster: Cluster, namespace: str, name: str) -> Gateway:
    """Return a gateway to the members of an etcd cluster."""

    def dial(pod: str) -> Forwarded | None:
        secret = cluster.get("v1", "Secret", namespace, f"{name}-client-tls")
        if secret is None:
            return None
        server = f"{name}-client.{namespace}.svc"
        return Forwarded(cluster.kubeconfig, namespace, pod, ETCD_PORT, context_of(secret), server, TIMEOUT_SECONDS)

    return Gateway(cluster, namespace, ETCD_PORT, dial)


def elasticsearch(cluster: Cluster, api_version: str, namespace: str, name: str) -> Gateway:
    """Return a gateway to the nodes of an Elasticsearch cluster, authenticated as the elastic user."""

    def dial(pod: str) -> Forwarded | None:
        user = login(cluster, api_version, namespace, name)
        if user is None:
            return None
        return Forwarded(
            cluster.kubeconfig,
            namespace,
            pod,
            ELASTICSEARCH_PORT,
            user.context(),
            user.server_name,
            TIMEOUT_SECONDS,
            user.headers,
        )

    return Gateway(cluster, namespace, ELASTICSEARCH_PORT, dial)
