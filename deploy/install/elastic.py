"""Credentials for an Elasticsearch cluster with TLS: the elastic user's password and the CA, read from Secrets."""

from __future__ import annotations

import base64
import ssl
import tempfile
import weakref
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from common.kube.tls import verify_like_kubectl
from deploy.install.cluster import Cluster

PORT = 9200


@dataclass(frozen=True)
class Login:
    """The CA bundle and the password of the elastic user. `repr` shows neither."""

    ca_bundle: str
    password: str
    server_name: str
    """A DNS name that every node's certificate is valid for."""

    def __repr__(self) -> str:
        return f"Login({self.server_name})"

    @property
    def headers(self) -> dict[str, str]:
        """The Authorization header for plain HTTP clients."""
        return {"Authorization": f"Basic {base64.b64encode(f'elastic:{self.password}'.encode()).decode()}"}

    def context(self) -> ssl.SSLContext:
        """Return a TLS context that trusts the CA and verifies the host name."""
        return verify_like_kubectl(ssl.create_default_context(cadata=self.ca_bundle))

    def options(self, user: str = "elastic", password: str = "") -> dict[str, Any]:
        """Return options for the official Elasticsearch client when it connects to an IP address."""
        return {
            "basic_auth": (user, password or self.password),
            "ca_certs": self._ca_file.name,
            "ssl_assert_hostname": self.server_name,
        }

    def async_options(self) -> dict[str, Any]:
        """Return options for the asynchronous client. It cannot override the host name, so only the CA is checked."""
        context = self.context()
        context.check_hostname = False
        return {"basic_auth": ("elastic", self.password), "ssl_context": context}

    @cached_property
    def _ca_file(self) -> Any:
        file = tempfile.NamedTemporaryFile("w", suffix=".crt")  # noqa: SIM115 - lives as long as self
        weakref.finalize(self, file.close)
        file.write(self.ca_bundle)
        file.flush()
        return file


def login(cluster: Cluster, api_version: str, namespace: str, name: str) -> Login | None:
    """Read the credentials from the cluster's Secrets. Returns None for a cluster without TLS."""
    if api_version.startswith("enterprises"):
        service = f"elasticsearch-{name}"
        user = f"es-elastic-user-{name}"
        tls = f"es-certs-{name}"
    else:
        service = f"{name}-es"
        user = f"{name}-es-elastic-user"
        tls = f"{name}-es-http-tls"
    secrets = [cluster.get("v1", "Secret", namespace, secret) for secret in (user, tls)]
    if secrets[0] is None or secrets[1] is None:
        return None
    password, ca_bundle = (
        base64.b64decode(secret["data"][key]).decode()
        for secret, key in zip(secrets, ("password", "ca.crt"), strict=True)
        if secret is not None
    )
    return Login(ca_bundle, password, f"{service}.{namespace}.svc")
