"""The address of the API server and the credentials for it, from a service account or kubeconfig files."""

from __future__ import annotations

import os
import ssl
import time
from collections.abc import Mapping
from pathlib import Path

import msgspec

from common.kube.kubeconfig import Cluster, ConfigError, User, load
from common.kube.tls import load_certificate, verify_like_kubectl
lazy from common.kube.exec_plugin import ExecPlugin

SERVICE_ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
TOKEN_REFRESH_SECONDS = 60.0  # as in client-go; the kubelet renews a token at 80% of its lifetime


class ClientConfig(msgspec.Struct, kw_only=True):
    """Connection settings and credentials for one API server."""

    server: str
    namespace: str = "default"
    ca_file: str | None = None
    ca_data: bytes | None = None
    insecure: bool = False
    """Skips TLS verification. Set only by insecure-skip-tls-verify in the kubeconfig."""
    server_name: str | None = None
    """The name to verify the server certificate against, if it differs from the host in `server`."""
    proxy: str | None = None
    certificate: bytes | None = None
    key: bytes | None = None
    token: str | None = None
    token_file: str | None = None
    user: str | None = None
    """The user to impersonate."""
    groups: tuple[str, ...] = ()
    plugin: ExecPlugin | None = None
    """Provides the token or the client certificate; see authenticate()."""
    _token_read: float = -TOKEN_REFRESH_SECONDS

    def __repr__(self) -> str:
        return f"ClientConfig({self.server!r})"  # keeps credentials out of logs and tracebacks

    def headers(self) -> dict[str, str]:
        """Return the authentication headers. A token file is reread periodically, because the kubelet rotates it."""
        headers = {}
        if self.token_file is not None and time.monotonic() - self._token_read >= TOKEN_REFRESH_SECONDS:
            self.refresh()
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        if self.user:
            headers["Impersonate-User"] = self.user
        return headers

    def refresh(self) -> bool:
        """Reread the token file and return whether the token changed."""
        if self.token_file is None:
            return False
        before = self.token
        self.token = Path(self.token_file).read_text().strip()
        self._token_read = time.monotonic()
        return self.token != before

    async def authenticate(self) -> None:
        """Update the token and the client certificate from the exec plugin, if there is one. Raises ConfigError."""
        if self.plugin is not None:
            credential = await self.plugin.credential()
            self.token = credential.token
            self.certificate = (credential.client_certificate_data or "").encode() or None
            self.key = (credential.client_key_data or "").encode() or None

    def invalidate(self) -> None:
        """Discard cached credentials after the API server has rejected them."""
        self.refresh()
        if self.plugin is not None:
            self.plugin.invalidate()

    def ssl_context(self) -> ssl.SSLContext | None:
        """Return the TLS context, or None for a plain HTTP server such as a local proxy."""
        if not self.server.startswith("https:"):
            return None
        # Comments between certificates can be any text, but Python accepts only ASCII.
        data = self.ca_data.decode("ascii", "backslashreplace") if self.ca_data is not None else None
        try:
            context = ssl.create_default_context(cafile=self.ca_file, cadata=data)
        except ssl.SSLError:
            raise ConfigError(f"The certificate-authority of {self.server} must contain PEM certificates") from None
        verify_like_kubectl(context)
        if self.insecure:
            context.check_hostname = False
            context.verify_mode = ssl.CERT_NONE
        if self.certificate is not None and self.key is not None:
            _load_pair(context, self.certificate, self.key)
        return context


def load_client_config(
    kubeconfig: str | None = None, context: str | None = None, environment: Mapping[str, str] = os.environ
) -> ClientConfig:
    """Load the client configuration. Raises ConfigError if there is none or it is not supported.

    The precedence is that of controller-runtime: `kubeconfig`, the files in $KUBECONFIG, the pod's service account,
    then ~/.kube/config. The service account is skipped if a context is given.
    """
    named = kubeconfig or environment.get("KUBECONFIG")
    if named:
        return _from_files([Path(p) for p in named.split(os.pathsep) if p], context)
    host = environment.get("KUBERNETES_SERVICE_HOST")
    if host and not context and (SERVICE_ACCOUNT / "token").exists():
        return in_cluster_config(host, environment.get("KUBERNETES_SERVICE_PORT", "443"))
    home = Path(environment.get("HOME", "~")).expanduser() / ".kube" / "config"
    return _from_files([home], context)


def in_cluster_config(host: str, port: str, account: Path = SERVICE_ACCOUNT) -> ClientConfig:
    """Return the configuration for the pod's service account."""
    namespace = account / "namespace"
    return ClientConfig(
        server=f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}",
        namespace=namespace.read_text().strip() if namespace.exists() else "default",
        ca_file=str(account / "ca.crt"),
        token_file=str(account / "token"),
    )


def _from_files(paths: list[Path], context: str | None) -> ClientConfig:
    config = load(paths, context or "")
    name = context or config.current_context
    files = ", ".join(map(str, paths))
    if (chosen := config.contexts.get(name)) is None:
        problem = f"Found no context {name!r}" if name else "Found no current-context"
        available = ", ".join(sorted(config.contexts)) or "none"
        raise ConfigError(f"{problem} in {files}; select one with --context (available: {available})")
    cluster = config.clusters.get(chosen.cluster)
    if cluster is None or not cluster.server:
        raise ConfigError(f"Cluster {chosen.cluster!r} is missing or has no server in {files}")
    user = config.users.get(chosen.user, User())
    return client_config_for(cluster, user, chosen.namespace or "default")


def client_config_for(cluster: Cluster, user: User, namespace: str) -> ClientConfig:
    """Return the configuration for a cluster and a user of a kubeconfig."""
    if user.unsupported:
        raise ConfigError(
            f"The kubeconfig authenticates with {user.unsupported}, which is not supported; use a token or a "
            "client certificate, or an exec plugin such as kubelogin or gke-gcloud-auth-plugin"
        )
    if bool(user.certificate) != bool(user.key):
        raise ConfigError("The kubeconfig user must have both a client certificate and its key, or neither")
    static = user.token or user.token_file or user.certificate  # kubectl prefers these to a plugin
    return ClientConfig(
        server=cluster.server.rstrip("/"),
        namespace=namespace,
        ca_data=cluster.ca,
        insecure=cluster.insecure,
        server_name=cluster.server_name,
        proxy=cluster.proxy,
        certificate=user.certificate,
        key=user.key,
        token=user.token,
        token_file=None if user.token_file is None else str(user.token_file),
        user=user.act_as,
        groups=user.act_as_groups,
        plugin=ExecPlugin(user.exec, cluster) if user.exec and not static else None,
    )


def _load_pair(context: ssl.SSLContext, certificate: bytes, key: bytes) -> None:
    try:
        load_certificate(context, certificate, key)
    except ssl.SSLError:
        raise ConfigError(
            "The client certificate and key from the kubeconfig or its exec plugin must be a matching PEM pair"
        ) from None


def operator_namespace(default: str) -> str:
    """Return the namespace of the operator's pod, or `default` outside a cluster."""
    if name := os.environ.get("POD_NAMESPACE"):
        return name
    file = SERVICE_ACCOUNT / "namespace"
    return file.read_text(encoding="utf-8").strip() if file.exists() else default
