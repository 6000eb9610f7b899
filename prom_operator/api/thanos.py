"""The Thanos sidecar, which serves Thanos Query and uploads completed blocks."""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.sdk import Embedded, doc
from common.sdk.resources import Duration, EmbeddedList
from prom_operator.api.shared import Argument, SpecStruct, TlsConfig

DEFAULT_VERSION = "v0.42.5"


class GrpcServerTls(TlsConfig, frozen=True):
    """TLS settings of a gRPC server. Certificates and keys are given as paths."""

    cipher_suites: Annotated[tuple[str, ...], doc("Cipher suites for TLS 1.2 and older (Thanos 0.42+).")] = ()
    curves: Annotated[tuple[str, ...], doc("Preferred elliptic curves, such as X25519 (Thanos 0.42+).")] = ()


class ThanosSidecar(SpecStruct, frozen=True):
    """Settings of the thanos-sidecar container."""

    image: str | None = None
    version: Annotated[str | None, doc(f"Thanos version. Defaults to the running one, or {DEFAULT_VERSION}.")] = None
    tag: Annotated[str, doc("Deprecated: use image.")] = ""
    sha: Annotated[str, doc("Deprecated: use image.")] = ""
    base_image: Annotated[str, doc("Deprecated: use image.")] = ""
    resources: Embedded | None = None
    object_storage_config: Annotated[
        Embedded | None, doc("Secret key with the object storage configuration. Disables local compaction.")
    ] = None
    object_storage_config_file: Annotated[str | None, doc("Path of an object storage configuration file.")] = None
    listen_local: bool = False
    grpc_listen_local: bool = False
    http_listen_local: bool = False
    tracing_config: Embedded | None = None
    tracing_config_file: str = ""
    grpc_server_tls_config: GrpcServerTls | None = None
    log_level: str = ""
    log_format: str = ""
    min_time: str = ""
    block_duration: Annotated[Duration, doc("Duration of uploaded blocks. Defaults to 2h.")] = field(
        default="2h", name="blockSize"
    )
    ready_timeout: Duration = ""
    get_config_interval: Duration = ""
    get_config_timeout: Duration = ""
    volume_mounts: EmbeddedList = field(default_factory=list)
    additional_args: tuple[Argument, ...] = ()
