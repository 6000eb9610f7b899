"""Decides whether a cluster uses TLS, and which changes to spec.tls a running cluster accepts.

The mode is fixed at creation, and recorded in the ConfigMap before any pod exists: nodes with and without TLS cannot
communicate, so a change would stop the whole cluster. The HTTP certificate can change node by node.
"""

from __future__ import annotations

from msgspec.structs import replace

from es_operator.api.security import TLS
from es_operator.api.security_plugin import OLDEST_WITH_TLS
from es_operator.api.versions import Version
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import TLS_OFF, TlsConfig
from es_operator.restore.initial_observation import exists, is_closed


def tls_unsupported_reason(version: Version | None, image: str | None) -> str:
    """Return why the nodes cannot use TLS and passwords, or an empty string if they can."""
    if image is not None and "-oss" in image.rsplit("/", 1)[-1]:
        return "OSS images support neither TLS nor passwords"
    if version is not None and version.is_opensearch:
        old = version < OLDEST_WITH_TLS
        return f"the operator configures the OpenSearch security plugin from {OLDEST_WITH_TLS} on" if old else ""
    if version is not None and not version.has_free_security:
        return f"Elasticsearch {version} needs a paid license for TLS and passwords, which are free in 6.8 and from 7.1"
    return ""


def succeeds_plain_cluster(observed: Observation, *, has_tls_traces: bool) -> bool:
    """Whether a cluster without a record gets the data of an OpenSearch cluster that had no TLS, and so its clients.

    Up to 0.3.0, the same manifest created such a cluster. `has_tls_traces` says whether a retained PVC or Secret shows
    that the earlier cluster had TLS.
    """
    hub = observed.hub
    if hub.distribution != "opensearch" or hub.tls.mode is not None or hub.auth is not None:
        return False
    if exists(observed):
        return not has_tls_traces
    sources = observed.backup_search.decision.sources if is_closed(observed) else ()
    return bool(sources) and sources[0].newest.anonymous_access


def effective_tls_config(tls: TLS, version: Version | None, image: str | None, existing: TlsConfig | None) -> TlsConfig:
    """Return the configuration that the cluster was created with, plus the changes that a running cluster accepts."""
    given = tls if tls.mode == "Secrets" else TLS()
    requested = TlsConfig(secured=True, http=given.http_secret or "", transport=given.transport_secret or "")
    requested = replace(requested, plain_http=tls.plain_http if existing is None else existing.plain_http)
    if existing is None:
        off = tls.mode == "Off" or (tls.mode is None and tls_unsupported_reason(version, image))
        return TLS_OFF if off else requested
    if not existing.secured or tls.mode == "Off":
        return existing
    if bool(requested.transport) != bool(existing.transport):  # nodes with different CAs would split the cluster
        return replace(requested, transport=existing.transport)
    return requested


def tls_change_error(tls: TLS, current: TlsConfig) -> str:
    """Return why the requested TLS settings cannot be applied, or an empty string if there is no conflict."""
    if current.secured and tls.mode != "Off" and tls.plain_http != current.plain_http:
        return "spec.tls.plainHTTP cannot change, because clients would fail. Restore a snapshot into a new cluster."
    if tls.mode is None:
        return ""
    if (tls.mode == "Off") == current.secured:
        was = "with" if current.secured else "without"
        return f"spec.tls.mode cannot change: the cluster was created {was} TLS. Restore a snapshot into a new cluster."
    if current.secured and bool(tls.transport_secret) != bool(current.transport) and tls.mode == "Secrets":
        return "spec.tls.transportSecret cannot be added or removed: nodes trust the original CA. Create a new cluster."
    return ""
