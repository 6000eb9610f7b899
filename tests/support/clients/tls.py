"""Connects to a TLS cluster with the client certificate from a Secret."""

from __future__ import annotations

import base64
import time
from typing import Any

import grpc

from deploy.install.cluster import Cluster
from tests.support.clients.connection import Dial

CACHE_SECONDS = 2.0  # a kubelet takes up to a minute to refresh a mounted Secret


def tls_dial(cluster: Cluster, namespace: str, name: str, target: str, secret: str) -> Dial:
    """Return connection settings that follow certificate rotation, like a client that mounts the Secret.

    The Secret is cached, so that dozens of reconnecting clients do not block on the API server.
    """
    files: tuple[bytes, ...] = ()
    read_at = 0.0

    def read() -> Any:
        nonlocal files, read_at
        if time.monotonic() - read_at > CACHE_SECONDS:
            found = cluster.get("v1", "Secret", namespace, secret)
            assert found is not None, secret
            files = tuple(base64.b64decode(found["data"][k]) for k in ("ca.crt", "tls.key", "tls.crt"))
            read_at = time.monotonic()
        ca, key, certificate = files
        return grpc.ssl_channel_credentials(ca, key, certificate)

    options = (("grpc.ssl_target_name_override", f"{name}-client.{namespace}.svc"),)
    return Dial((target,), read, options)
