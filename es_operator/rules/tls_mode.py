"""Decides whether a cluster uses TLS, and which changes to spec.tls a running cluster accepts.

A cluster keeps what it was made with: nodes that encrypt and nodes that do not never find each other, so a change would
stop the whole cluster at once. The terms are written down in the ConfigMap that also holds who may form the cluster,
before any pod exists. What clients are shown is another matter: that may change node by node.
"""

from __future__ import annotations

from es_operator.api.security import TLS
from es_operator.api.versions import Version
from es_operator.observation.state import TLS_OFF, TlsConfig


def tls_unsupported_reason(version: Version | None, image: str | None) -> str:
    """Why such nodes can neither encrypt nor ask for passwords; empty where they can."""
    if image is not None and "-oss" in image.rsplit("/", 1)[-1]:
        return "an OSS image has neither TLS nor passwords"
    if version is not None and version.is_opensearch:
        return "the security plugin of OpenSearch has settings and users of its own, which are not made here"
    if version is not None and not version.has_free_security:
        return (
            f"Elasticsearch {version} has TLS and passwords with a paid licence only; 6.8, and 7.1 and later, have both"
        )
    return ""


def effective_tls_config(tls: TLS, version: Version | None, image: str | None, existing: TlsConfig | None) -> TlsConfig:
    """The terms that hold: those that the cluster was made with, with what can change while it runs."""
    given = tls if tls.mode == "Secrets" else TLS()
    requested = TlsConfig(secured=True, http=given.http_secret or "", transport=given.transport_secret or "")
    if existing is None:
        return (
            TLS_OFF if tls.mode == "Off" or (tls.mode is None and tls_unsupported_reason(version, image)) else requested
        )
    if not existing.secured or tls.mode == "Off":
        return existing
    if bool(requested.transport) != bool(existing.transport):  # nodes that trust different authorities would part
        return TlsConfig(secured=True, http=requested.http, transport=existing.transport)
    return requested


def tls_change_error(tls: TLS, current: TlsConfig) -> str:
    """Why the wish is not what holds; empty where it is, or where the resource leaves it open."""
    if tls.mode is None:
        return ""
    if (tls.mode == "Off") == current.secured:
        was = "with" if current.secured else "without"
        return f"spec.tls.mode: the cluster was made {was} TLS and stays so; restore a snapshot into a new one"
    if current.secured and bool(tls.transport_secret) != bool(current.transport) and tls.mode == "Secrets":
        return "spec.tls.transportSecret: nodes trust the authority that the cluster was made with; make a new cluster"
    return ""
