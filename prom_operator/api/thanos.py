"""Thanos beside a Prometheus: its sidecar answers Thanos Query, and uploads finished blocks."""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.resources.fields import Duration, Embedded, EmbeddedList, doc
from prom_operator.api.shared import Argument, SpecStruct, TlsConfig

DEFAULT_VERSION = "v0.39.2"


class ThanosSidecar(SpecStruct, frozen=True):
    """The container thanos-sidecar."""

    image: str | None = None
    version: Annotated[str | None, doc(f"{DEFAULT_VERSION} unless said.")] = None
    tag: Annotated[str, doc("Deprecated: use image.")] = ""
    sha: Annotated[str, doc("Deprecated: use image.")] = ""
    base_image: Annotated[str, doc("Deprecated: use image.")] = ""
    resources: Embedded | None = None
    object_storage_config: Annotated[
        Embedded | None,
        doc(
            "Key of a Secret that says where blocks are uploaded to; Prometheus then leaves compacting them to Thanos."
        ),
    ] = None
    object_storage_config_file: Annotated[str | None, doc("Path in the container, in place of the Secret.")] = None
    listen_local: bool = False
    grpc_listen_local: bool = False
    http_listen_local: bool = False
    tracing_config: Embedded | None = None
    tracing_config_file: str = ""
    grpc_server_tls_config: Annotated[TlsConfig | None, doc("Its files; references to Secrets are not used.")] = None
    log_level: str = ""
    log_format: str = ""
    min_time: str = ""
    block_duration: Annotated[Duration, doc("How long the blocks are that are uploaded.")] = field(
        default="2h", name="blockSize"
    )
    ready_timeout: Duration = ""
    get_config_interval: Duration = ""
    get_config_timeout: Duration = ""
    volume_mounts: EmbeddedList = field(default_factory=list)
    additional_args: tuple[Argument, ...] = ()
