"""How a person gets into an Elasticsearch cluster with TLS: the user elastic and the authority, from their Secrets."""

from __future__ import annotations

import base64
import ssl
import tempfile
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from common.kube.tls import verify_like_kubectl
from deploy.install.cluster import Cluster

PORT = 9200


@dataclass(frozen=True)
class Login:
    """Whom to trust, and the password of elastic. Its representation shows neither."""

    authorities: str
    password: str
    server_name: str
    """A name that every node's certificate is good for."""

    def __repr__(self) -> str:
        return f"Login({self.server_name})"

    @property
    def headers(self) -> dict[str, str]:
        """For requests by hand."""
        return {"Authorization": f"Basic {base64.b64encode(f'elastic:{self.password}'.encode()).decode()}"}

    def context(self) -> ssl.SSLContext:
        """For connections by a name that the certificate is good for."""
        return verify_like_kubectl(ssl.create_default_context(cadata=self.authorities))

    def options(self, user: str = "elastic", password: str = "") -> dict[str, Any]:
        """For the official client, which is given an address."""
        return {
            "basic_auth": (user, password or self.password),
            "ca_certs": self._file.name,
            "ssl_assert_hostname": self.server_name,
        }

    def async_options(self) -> dict[str, Any]:
        """For its asynchronous sister, which knows the name of the address only: the authority has to be enough."""
        context = self.context()
        context.check_hostname = False
        return {"basic_auth": ("elastic", self.password), "ssl_context": context}

    @cached_property
    def _file(self) -> Any:
        file = tempfile.NamedTemporaryFile("w", suffix=".crt")  # noqa: SIM115 - as long as this is used
        file.write(self.authorities)
        file.flush()
        return file


def login(cluster: Cluster, api_version: str, namespace: str, name: str) -> Login | None:
    """None for a cluster that speaks plain text."""
    if api_version.startswith("enterprises"):
        service, user, shown = f"elasticsearch-{name}", f"es-elastic-user-{name}", f"es-certs-{name}"
    else:
        service, user, shown = f"{name}-es", f"{name}-es-elastic-user", f"{name}-es-http-tls"
    held = [cluster.get("v1", "Secret", namespace, secret) for secret in (user, shown)]
    if held[0] is None or held[1] is None:
        return None
    password, authorities = (
        base64.b64decode(secret["data"][key]).decode()
        for secret, key in zip(held, ("password", "ca.crt"), strict=True)
        if secret is not None
    )
    return Login(authorities, password, f"{service}.{namespace}.svc")
