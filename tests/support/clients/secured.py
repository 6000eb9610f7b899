"""Dialling an encrypted cluster with the certificate that stands in a Secret."""

from __future__ import annotations

import base64
import time
from typing import Any

import grpc

from deploy.install.cluster import Cluster
from tests.support.clients.connection import Dial

FRESH = 2.0  # seconds; a kubelet takes a minute until a mounted Secret is the new one


def secured(cluster: Cluster, namespace: str, name: str, target: str, secret: str) -> Dial:
    """As a user's client dials it, who mounts the Secret: clients follow a rotation.

    Dozens that dial anew at one moment do not each ask the API server, which all the others would wait for.
    """
    files: tuple[bytes, ...] = ()
    read_at = 0.0

    def read() -> Any:
        nonlocal files, read_at
        if time.monotonic() - read_at > FRESH:
            found = cluster.get("v1", "Secret", namespace, secret)
            assert found is not None, secret
            files = tuple(base64.b64decode(found["data"][k]) for k in ("ca.crt", "tls.key", "tls.crt"))
            read_at = time.monotonic()
        ca, key, certificate = files
        return grpc.ssl_channel_credentials(ca, key, certificate)

    options = (("grpc.ssl_target_name_override", f"{name}-client.{namespace}.svc"),)
    return Dial((target,), read, options)
