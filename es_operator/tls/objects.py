"""The desired certificates of a cluster, and the settings and volumes through which nodes use them.

Elasticsearch reloads changed files by itself. They are mounted below its config directory, the only one it may read.
"""

from __future__ import annotations

from collections.abc import Collection

from common.sdk import JsonDict, Key
from common.sdk.certificates import (
    CA_BUNDLE,
    CERTIFICATE,
    MAX_COMMON_NAME_LENGTH,
    PRIVATE_KEY,
    STANDARD_KEYS,
    DesiredCertificates,
    PublishCaBundle,
    SecretKeys,
    Subject,
    bundle_config_map_name,
    certificate_volume,
    dns_names,
    find_keys,
)
from common.sdk.resources import duration_seconds
from es_operator.api.security import TLS
from es_operator.api.versions import Version
from es_operator.cluster.state import TlsConfig
from es_operator.tls.observation import HTTP, LEGACY, TRANSPORT
from es_operator.workload.layout import Layout

ADMIN = "admin"
"""The purpose of the client certificate with which the operator administers OpenSearch."""
ADMIN_COMMON_NAME = "triad-admin"
NODE_COMMON_NAME = "elasticsearch-node"
CONFIG_DIRECTORY = "/usr/share/elasticsearch/config"
REALM_VOLUME = "file-realm"
"""The volume with the realm files. They are symlinked into place, because a subPath mount is never updated."""
ACCEPTED_SECRET_KEYS = (
    STANDARD_KEYS,
    SecretKeys("node.pem", "node-key.pkcs8.pem", "ca.pem"),
    SecretKeys("node.pem", "node-key.pem", "ca.pem"),
)
"""The standard Kubernetes keys, and those of the legacy operator."""


def certificate_keys(data: Collection[str]) -> SecretKeys | None:
    """Return the keys of the certificate in a Secret. ECK has one transport certificate for each pod; any will do."""
    pods = sorted(name.removesuffix(CERTIFICATE) for name in data if name.endswith(f".{CERTIFICATE}"))
    return find_keys((*ACCEPTED_SECRET_KEYS, *(SecretKeys(pod + CERTIFICATE, pod + PRIVATE_KEY) for pod in pods)), data)


def desired_certificates(key: Key, layout: Layout, tls: TLS, config: TlsConfig) -> DesiredCertificates:
    """Return the certificates that the operator issues, which are all that the user does not provide."""
    secrets = {
        HTTP: layout.secrets.http,
        TRANSPORT: layout.secrets.transport,
        LEGACY: layout.secrets.legacy_certificates,
        ADMIN: layout.secrets.admin,
    }
    # Server authentication only, so that the HTTP certificate cannot be used to join the cluster.
    http_subject = Subject(common_name="elasticsearch", names=http_names(key, layout, tls), server=True)
    transport_subject = Subject(
        common_name=NODE_COMMON_NAME, names=transport_names(key, layout), server=True, client=True
    )
    own = [part for part, given in ((HTTP, config.http), (TRANSPORT, config.transport)) if not given]
    if layout.secrets.legacy_certificates and config.http != layout.secrets.legacy_certificates:
        own.append(LEGACY)
    if layout.secrets.admin:
        own.append(ADMIN)
    admin_subject = Subject(common_name=ADMIN_COMMON_NAME, client=True)
    return DesiredCertificates(
        ca_secret=layout.secrets.ca,
        common_name=f"elasticsearch {key.name}"[:MAX_COMMON_NAME_LENGTH],
        secrets={part: secrets[part] for part in own},
        subjects={HTTP: http_subject, LEGACY: http_subject, TRANSPORT: transport_subject, ADMIN: admin_subject},
        lifetime_seconds=duration_seconds(tls.validity) or 0.0,
        client_facing=tuple(part for part in own if part != ADMIN),  # remote clusters verify the transport certificate
    )


def publication(layout: Layout) -> PublishCaBundle:
    """Return the call that publishes the CAs of the HTTP certificate."""
    return PublishCaBundle(bundle_config_map_name(layout.secrets.ca), layout.secrets.http)


def service_name(key: Key, layout: Layout) -> str:
    """Return the HTTP Service's DNS name, against which the operator verifies every node."""
    return f"{layout.http_service}.{key.namespace}.svc"


def http_names(key: Key, layout: Layout, tls: TLS) -> tuple[str, ...]:
    """Return the names in the HTTP certificate: the DNS names of the Services and pods, and those in the spec."""
    names = ["localhost", "127.0.0.1", "::1"]
    services = (layout.http_service, layout.discovery_service, f"*.{layout.discovery_service}")
    for service in (*services, *layout.auxiliary_services):
        names += dns_names(service, key.namespace)
    return tuple(dict.fromkeys((*names, *tls.names)))


def transport_names(key: Key, layout: Layout) -> tuple[str, ...]:
    """Return the names in the transport certificate. Nodes verify only the CA, because pod addresses change."""
    service = layout.discovery_service
    return tuple(dns_names(service, key.namespace) + dns_names(f"*.{service}", key.namespace))


def tls_settings(version: Version) -> dict[str, object]:
    """Return the settings that enable TLS and authentication.

    Transport connections verify only the CA, which signs client certificates for nodes alone. Hostname verification
    would reject a restarted node until DNS has its record. The reserved realm is disabled so that `elastic` can be a
    file realm user, and so that authentication does not depend on an index that may be unavailable.
    """
    lines: dict[str, object] = {
        "xpack.security.enabled": True,
        "xpack.security.authc.reserved_realm.enabled": False,
        **_realm_settings(version),
        "xpack.security.transport.ssl.verification_mode": "certificate",
        "xpack.security.transport.ssl.client_authentication": "required",
        "xpack.security.http.ssl.client_authentication": "none",
    }
    for part in (TRANSPORT, HTTP):
        lines |= {
            f"xpack.security.{part}.ssl.enabled": True,
            f"xpack.security.{part}.ssl.certificate": f"tls/{part}/{CERTIFICATE}",
            f"xpack.security.{part}.ssl.key": f"tls/{part}/{PRIVATE_KEY}",
            f"xpack.security.{part}.ssl.certificate_authorities": [f"tls/{part}/{CA_BUNDLE}"],
        }
    return lines


def _realm_settings(version: Version) -> dict[str, object]:
    """Declare the file and native realms, file first. Otherwise a user-defined realm would disable them."""
    if version.names_realms_by_type:
        return {
            "xpack.security.authc.realms.file.file1.order": -100,
            "xpack.security.authc.realms.native.native1.order": -99,
        }
    return {
        f"xpack.security.authc.realms.{kind}1.{name}": value
        for kind, order in (("file", -100), ("native", -99))
        for name, value in (("type", kind), ("order", order))
    }


def mount_security_files(template: JsonDict, layout: Layout) -> None:
    """Add the certificates and the file realm to a generated pod template."""
    template["spec"]["volumes"] += [
        certificate_volume("transport-tls", layout.secrets.transport),
        certificate_volume("http-tls", layout.secrets.http),
        {"name": REALM_VOLUME, "secret": {"secretName": layout.secrets.users, "defaultMode": 0o440}},
    ]
    folders = {"transport-tls": "tls/transport", "http-tls": "tls/http", REALM_VOLUME: REALM_VOLUME}
    mounts = [{"name": n, "mountPath": f"{CONFIG_DIRECTORY}/{path}", "readOnly": True} for n, path in folders.items()]
    (container,) = template["spec"]["containers"]
    container["volumeMounts"][1:1] = mounts  # after the config directory, which they are mounted in
