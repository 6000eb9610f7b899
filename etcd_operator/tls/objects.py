"""TLS in owned objects: certificate subjects, volumes, etcd flags and cert-manager Certificates."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from common.sdk import Key
from common.sdk.backups import without_empty
from common.sdk.certificates import (
    CA_BUNDLE,
    CERTIFICATE,
    MAX_COMMON_NAME_LENGTH,
    PRIVATE_KEY,
    DesiredCertificates,
    PublishCaBundle,
    Subject,
    bundle_config_map_name,
    certificate_volume,
    dns_names,
)
from common.sdk.resources import etcd_keys, is_ip_address
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.v1_security import IssuerReference
from etcd_operator.api.versions import Version
from etcd_operator.auth.observation import ROOT
from etcd_operator.tls.keys import CERT_ROLES, CertRole
from etcd_operator.tls.observation import TlsConfig, TlsObservation, ca_secret_name
from etcd_operator.workload.flags import milliseconds
from etcd_operator.workload.names import member_domain

DEFAULT_DOMAIN = "cluster.local"
TLS_MOUNT_DIR = "/etc/etcd/tls"
ALLOWED_HOSTNAME_SINCE = Version(3, 4, 0)
"""The first version that can distinguish peers from clients when one CA signs both."""
_STABLE_FLAG_NAMES_SINCE = Version(3, 6, 0)
TRUST_ANNOTATION = etcd_keys.TRUST
"""Pod annotation that identifies the trusted CAs, which etcd reads only at startup."""


def certificate_subjects(key: Key, spec: EtcdClusterSpec) -> Mapping[str, Subject]:
    """Return the subjects of the three certificates that the operator or cert-manager issues.

    Member certificates allow client authentication too: peers and the gRPC gateway connect with them. etcd uses the
    common name of the client certificate as the user name.
    """
    return {
        "peer": Subject(common_name="etcd-peer", names=peer_names(key, spec), server=True, client=True),
        "server": Subject(common_name="etcd", names=server_names(key, spec), server=True, client=True),
        "client": Subject(common_name=ROOT, client=True),
    }


def desired_certificates(key: Key, spec: EtcdClusterSpec) -> DesiredCertificates:
    """Return the certificates that the operator issues in mode Own."""
    return DesiredCertificates(
        ca_secret=ca_secret_name(key.name),
        common_name=f"etcd {key.name}"[:MAX_COMMON_NAME_LENGTH],
        secrets={role: f"{key.name}-{role}-tls" for role in CERT_ROLES},
        subjects=certificate_subjects(key, spec),
        lifetime_seconds=milliseconds(spec.tls.validity) / 1000,
        client_facing=("server",),
        reloads_certificates=True,
        cross_signer=spec.tls.issuer_secret or "",
    )


def publication(key: Key, observed: TlsObservation) -> PublishCaBundle:
    """Return the call that publishes the bundle with which the operator verifies the members."""
    config = observed.config.target
    keys = observed.keys_of("client" if config.client else "server")
    return PublishCaBundle(
        bundle_config_map_name(ca_secret_name(key.name)), config.client or config.server, keys.ca_bundle
    )


def headless_service_host(key: Key) -> str:
    """Return the headless Service's host name, without the cluster domain."""
    return f"{key.name}.{key.namespace}.svc"


def first_member_host(key: Key, spec: EtcdClusterSpec) -> str:
    """Return the first member's host name, which the shared peer certificate must cover."""
    return f"{key.name}-0.{member_domain(key.name, key.namespace, spec.cluster_domain)}"


def client_service_host(key: Key) -> str:
    """Return the client Service's host name, which the operator verifies on every member."""
    return f"{key.name}-client.{key.namespace}.svc"


def peer_names(key: Key, spec: EtcdClusterSpec) -> tuple[str, ...]:
    """Return the names of the peer certificate, with and without the cluster domain."""
    whole = f"{headless_service_host(key)}.{dns_domain(spec)}"
    return (headless_service_host(key), whole, f"*.{headless_service_host(key)}", f"*.{whole}")


def server_names(key: Key, spec: EtcdClusterSpec) -> tuple[str, ...]:
    """Return the names of the server certificate: loopback, the Services, the members and `spec.tls.names`."""
    names = ["localhost", "127.0.0.1", "::1"]
    for service in (f"{key.name}-client", key.name, f"*.{key.name}"):
        names += dns_names(service, key.namespace, dns_domain(spec))
    return tuple(dict.fromkeys((*names, *spec.tls.names)))


def dns_domain(spec: EtcdClusterSpec) -> str:
    """Return the DNS domain of the Kubernetes cluster."""
    return (spec.cluster_domain or DEFAULT_DOMAIN).strip(".")


def tls_path(role: CertRole, file: str) -> str:
    """Return the path of a certificate file in the container."""
    return f"{TLS_MOUNT_DIR}/{role}/{file}"


def tls_flags(
    tls_config: TlsConfig, version: Version, key: Key, spec: EtcdClusterSpec, *, any_peer: bool = False
) -> list[str]:
    """Return a member's TLS flags. With `any_peer`, it admits peers by their CA alone."""
    flags: dict[str, str] = {}
    if tls_config.server:
        flags |= {"cert-file": tls_path("server", CERTIFICATE), "key-file": tls_path("server", PRIVATE_KEY)}
        if tls_config.client_authentication:
            # Set the CA only here: with a trusted CA, etcd requires a certificate from every client.
            flags |= {"client-cert-auth": "true", "trusted-ca-file": tls_path("server", CA_BUNDLE)}
    if tls_config.peer:
        flags |= {
            "peer-cert-file": tls_path("peer", CERTIFICATE),
            "peer-key-file": tls_path("peer", PRIVATE_KEY),
            "peer-trusted-ca-file": tls_path("peer", CA_BUNDLE),
            "peer-client-cert-auth": "true",
        }
        flags |= _peer_verification_flags(version, "" if any_peer else first_member_host(key, spec))
    return [f"--{name}={value}" for name, value in flags.items()]


def client_urls(tls_config: TlsConfig, host: str) -> str:
    """Return a member's client URLs. Given one address twice, etcd tells the protocols apart by their first bytes."""
    schemes = ("https", "http") if tls_config.plaintext_clients else (tls_config.client_scheme,)
    return ",".join(f"{scheme}://{host}:{CLIENT_PORT}" for scheme in schemes)


def _peer_verification_flags(version: Version, name: str) -> dict[str, str]:
    """Return the flags that admit a peer by a member host name, which no client certificate contains.

    This replaces etcd's check of the caller's address against its certificate. That check uses DNS, which lags behind a
    pod restart, and whose reverse lookups never match a certificate for only `*.<name>.<namespace>.svc`.
    """
    if version < ALLOWED_HOSTNAME_SINCE:
        return {}
    prefix = "" if version >= _STABLE_FLAG_NAMES_SINCE else "experimental-"
    allowed = {"peer-cert-allowed-hostname": name} if name else {}
    return {**allowed, f"{prefix}peer-skip-client-san-verification": "true"}


def member_volumes(observed: TlsObservation) -> list[dict[str, object]]:
    """Return the TLS volumes of a member pod."""
    secrets = _member_secrets(observed)
    return [certificate_volume(f"{role}-tls", name, observed.keys_of(role)) for role, name in secrets]


def member_mounts(observed: TlsObservation) -> list[dict[str, object]]:
    """Return the TLS volume mounts of the etcd container."""
    roles = (role for role, _ in _member_secrets(observed))
    return [{"name": f"{role}-tls", "mountPath": f"{TLS_MOUNT_DIR}/{role}", "readOnly": True} for role in roles]


def member_annotations(observed: TlsObservation) -> dict[str, str]:
    """Return the TLS annotations of a member pod. A changed value restarts the members."""
    return {TRUST_ANNOTATION: observed.trust} if observed.config.mounted.mode != "Off" else {}


def _member_secrets(observed: TlsObservation) -> list[tuple[CertRole, str]]:
    return [(role, name) for role, name in observed.config.mounted.secrets_by_role.items() if role != "client"]


def cert_manager_certificates(
    key: Key, spec: EtcdClusterSpec, tls_config: TlsConfig, metadata: Mapping[str, object]
) -> Iterator[dict[str, object]]:
    """Yield a Certificate for each role. Like the operator's own, they renew after two thirds of their lifetime."""
    issuer = spec.tls.issuer_ref
    if issuer is None:
        return
    for role, name in tls_config.secrets_by_role.items():
        subject = certificate_subjects(key, spec)[role]
        yield {
            "apiVersion": "cert-manager.io/v1",
            "kind": "Certificate",
            "metadata": {**metadata, "name": name},
            "spec": {
                "secretName": name,
                "commonName": subject.common_name,
                **without_empty({"dnsNames": [n for n in subject.names if not is_ip_address(n)]}),
                **without_empty({"ipAddresses": [n for n in subject.names if is_ip_address(n)]}),
                **issuance_fields(subject, spec.tls.validity, issuer),
            },
        }


def issuance_fields(subject: Subject, validity: str, issuer: IssuerReference) -> dict[str, object]:
    """Return the fields of a Certificate's spec that do not name its holder."""
    seconds = milliseconds(validity) // 1000
    usages = ["digital signature"]
    if subject.server:
        usages.append("server auth")
    if subject.client:
        usages.append("client auth")
    return {
        "duration": f"{seconds}s",
        "renewBefore": f"{seconds // 3}s",
        "privateKey": {"algorithm": "ECDSA", "size": 256, "rotationPolicy": "Always"},
        "usages": usages,
        "issuerRef": {"name": issuer.name, "kind": issuer.kind, "group": issuer.group},
    }
