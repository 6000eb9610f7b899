"""The client port and certificates of an etcd cluster."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from common.sdk.certificates import InvalidCertificate, parse_certificate
from common.sdk.cli import Cluster, CommandError, Endpoint, deployed_stateful_set, read_data
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.v1 import KIND
from etcd_operator.auth.login import verifies_client_certificate
from etcd_operator.auth.observation import ROOT
from etcd_operator.tls.keys import CertRole, describe_missing_keys, find_secret_keys
from etcd_operator.tls.observation import TLS_ANNOTATION, TlsConfig, decode_tls_config

if TYPE_CHECKING:
    from common.sdk.cli import Api


def endpoint(api: Api, cluster: Cluster) -> Endpoint:
    """Connect as the operator does: with its client certificate, and with root's password if that is not enough."""
    annotations = deployed_stateful_set(api, cluster)["metadata"].get("annotations", {})
    config = decode_tls_config(annotations.get(TLS_ANNOTATION, ""))
    found = _transport(api, cluster, config)
    source = (
        (cluster.spec.get("auth") or {}).get("rootPasswordSecret")
        if cluster.object["apiVersion"] == KIND.resource.api_version
        else None
    )
    if not source or (verifies_client_certificate(config) and _names_root(found.certificate)):
        return found
    key = source.get("key", "password")
    return replace(found, user=ROOT, password=read_data(api, cluster, source["name"], key)[key])


def _names_root(certificate: bytes) -> bool:
    try:
        return parse_certificate(certificate).common_name == ROOT
    except InvalidCertificate:
        return False


def _transport(api: Api, cluster: Cluster, config: TlsConfig) -> Endpoint:
    plain = Endpoint(port=CLIENT_PORT, client="etcdctl", example="etcdctl member list")
    if not config.server:
        return plain
    served, _, server_ca = _certificate(api, cluster, "server", config.server)
    certificate, key, ca = (
        _certificate(api, cluster, "client", config.client) if config.client else (b"", b"", server_ca)
    )
    return replace(plain, tls=True, ca_bundle=ca, server_certificate=served, certificate=certificate, key=key)


def _certificate(api: Api, cluster: Cluster, role: CertRole, secret: str) -> tuple[bytes, bytes, bytes]:
    data = read_data(api, cluster, secret)
    keys = find_secret_keys(role, data)
    if keys is None:
        raise CommandError(
            f"Secret {secret} lacks {describe_missing_keys(role, data)}. See `triad why {cluster.argument}`."
        )
    return data[keys.certificate], data[keys.key], data[keys.ca_bundle]
