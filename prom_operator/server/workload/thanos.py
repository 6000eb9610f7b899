"""Flags that the Thanos sidecar and the ruler share."""

from __future__ import annotations

from common.sdk import Refused, Version
from prom_operator.api.thanos import GrpcServerTls
from prom_operator.config.syntax import duration_ms
from prom_operator.server.workload.pod import Arguments

MIN_VERSION_SINCE = Version(0, 37, 0)
CIPHERS_SINCE = Version(0, 42, 0)
GRPC_TLS_OPTIONS = _MIN_VERSION, _CIPHERS, _CURVES = (
    "grpc-server-tls-min-version",
    "grpc-server-tls-ciphers",
    "grpc-server-tls-curves",
)
"""additionalArgs may replace these flags, because it was the only way to set them in 0.1.0."""


def grpc_flags(tls: GrpcServerTls | None, version: Version, path: str) -> Arguments:
    """Yield the TLS flags of the gRPC server. Raise Refused, naming `path`, if Thanos would not start with them."""
    if tls is None:
        return
    if bool(tls.cert_file) != bool(tls.key_file) or (tls.ca_file and not tls.cert_file):
        raise Refused.at("InvalidTLS", path, "both certFile and keyFile are required")
    paths = {"cert": tls.cert_file, "key": tls.key_file, "client-ca": tls.ca_file}
    yield from ((f"grpc-server-tls-{name}", file) for name, file in paths.items() if file)
    if tls.min_version and version >= MIN_VERSION_SINCE:
        yield _MIN_VERSION, f"1.{tls.min_version[-1]}"
    if version >= CIPHERS_SINCE:
        yield from ((_CIPHERS, name) for name in tls.cipher_suites)
        yield from ((_CURVES, name) for name in tls.curves)


def go_duration(duration: str) -> str:
    """Convert a Prometheus duration for a flag that takes a Go duration, which cannot be in years."""
    return f"{duration_ms(duration)}ms" if "y" in duration else duration


def without_options(tls: GrpcServerTls | None) -> GrpcServerTls | None:
    """Return the settings that 0.1.0 acted on."""
    return tls and GrpcServerTls(ca_file=tls.ca_file, cert_file=tls.cert_file, key_file=tls.key_file)
