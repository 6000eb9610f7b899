"""Which fields of the monitoring.coreos.com kinds have no effect: all undeclared ones, and those listed here."""

from __future__ import annotations

from common.sdk import Embedded
from common.sdk.resources import Shapes, ignored_paths
from prom_operator.api import notifiers
from prom_operator.api.agent import PrometheusAgentSpec
from prom_operator.api.alertmanager import ClusterTls
from prom_operator.api.alertmanager_config import Route
from prom_operator.api.shared import SpecStruct
from prom_operator.api.thanos import ThanosSidecar
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import PodMeta, PrometheusSpec, Storage


class _ClaimMeta(SpecStruct, frozen=True):
    name: str = ""
    labels: Embedded | None = None
    annotations: Embedded | None = None


class _Claim(SpecStruct, frozen=True):
    api_version: str = ""
    kind: str = ""
    metadata: _ClaimMeta | None = None
    spec: Embedded | None = None
    status: Embedded | None = None


class _SecretKey(SpecStruct, frozen=True):
    name: str = ""
    key: str = ""
    optional: bool = False


class _SidecarSecret(_SecretKey, frozen=True):
    existing_secret: _SecretKey | None = None


class _Retain(SpecStruct, frozen=True):
    retention_period: str = ""


class _ShardRetention(SpecStruct, frozen=True):
    when_scaled: str = ""
    retain: _Retain | None = None


_GRPC_TLS = tuple(
    f"grpcServerTlsConfig.{name}"
    for name in ("ca", "cert", "keySecret", "serverName", "insecureSkipVerify", "maxVersion")
)
_NOT_IN_THANOS = tuple(
    f"remoteWrite.{path}" for path in ("azureAd.scope", "sigv4.externalId", "queueConfig.maxRetries")
)

SHAPES = Shapes(
    without_effect={
        _Claim: ("status",),
        ClusterTls: ("client.minVersion", "client.maxVersion"),
        notifiers.Sigv4: ("useFIPSSTSEndpoint",),
        PodMeta: ("name",),
        PrometheusAgentSpec: ("remoteWrite.queueConfig.maxRetries",),
        ThanosSidecar: _GRPC_TLS,
        ThanosRulerSpec: (*_GRPC_TLS, *_NOT_IN_THANOS, "storage.disableMountSubPath"),
    },
    read_as={
        PrometheusSpec: {"shardRetentionPolicy": _ShardRetention},
        Route: {"routes": list[Route]},
        Storage: {"volumeClaimTemplate": _Claim},
        ThanosSidecar: {"objectStorageConfig": _SidecarSecret, "tracingConfig": _SidecarSecret},
    },
)


def ignored_fields(spec: object, type_: type) -> tuple[str, ...]:
    """Return the paths of the fields that have no effect in a spec, which is given as decoded JSON."""
    return ignored_paths(spec, SHAPES.of(type_))
