"""The settings, environment and volumes that enable the security plugin in the pods of an OpenSearch cluster."""

from __future__ import annotations

from common.sdk import JsonDict
from common.sdk.certificates import CA_BUNDLE, CERTIFICATE, FIRST_TRUST_REVISION, PRIVATE_KEY, certificate_volume
from common.sdk.resources import es_keys
from common.sdk.workload import json_digest
from es_operator.api.distribution import DISABLE_SECURITY_PLUGIN, DISTRIBUTIONS
from es_operator.api.security_plugin import ADMIN_ROLE, OLDEST_WITH_HOT_RELOAD
from es_operator.api.versions import Version
from es_operator.auth.observation import SECURITY_INDEX
from es_operator.auth.security_config import FILES, ROLE_MAPPINGS, USERS
from es_operator.cluster.observation import Observation
from es_operator.tls.objects import ADMIN, ADMIN_COMMON_NAME, NODE_COMMON_NAME, desired_certificates
from es_operator.tls.observation import HTTP, TRANSPORT

CONFIG_DIRECTORY = f"{DISTRIBUTIONS['opensearch'].home}/config"
USERS_VOLUME = "users"
CERTIFICATES_ANNOTATION = es_keys.CERTIFICATES
"""On the pods of versions that do not reload certificates, a digest whose change causes a rolling restart."""
FIRST_ISSUE_SECONDS = 60.0  # a cluster's first certificates are issued this soon after its CA


def plugin_settings(version: Version) -> dict[str, object]:
    """Return the settings that the operator depends on, which spec.config cannot change.

    HTTP clients are verified against the operator's CA alone. Otherwise, any CA in the user's Secret could issue an
    admin certificate. Hostname verification between nodes would reject a restarted one until DNS has its record.
    """
    settings: dict[str, object] = {
        "disabled": False,
        "ssl_only": False,
        "config_index_name": SECURITY_INDEX,
        "allow_default_init_securityindex": True,
        "authcz.admin_dn": [f"CN={ADMIN_COMMON_NAME}"],
        "ssl.transport.enforce_hostname_verification": False,
        "ssl.transport.resolve_hostname": False,
        "ssl.http.clientauth_mode": "OPTIONAL",
    }
    for part, trusted in ((TRANSPORT, TRANSPORT), (HTTP, ADMIN)):
        settings |= {
            f"ssl.{part}.enabled": True,
            f"ssl.{part}.pemcert_filepath": f"tls/{part}/{CERTIFICATE}",
            f"ssl.{part}.pemkey_filepath": f"tls/{part}/{PRIVATE_KEY}",
            f"ssl.{part}.pemtrustedcas_filepath": f"tls/{trusted}/{CA_BUNDLE}",
        }
    if version >= OLDEST_WITH_HOT_RELOAD:
        settings["ssl.certificates_hot_reload.enabled"] = True
        # Otherwise a node ignores a certificate with other names or another issuer.
        settings |= {f"ssl.{part}.enforce_cert_reload_dn_verification": False for part in (TRANSPORT, HTTP)}
    return {f"plugins.security.{name}": value for name, value in settings.items()}


def plugin_defaults(observed: Observation) -> dict[str, object]:
    """Return the settings that spec.config can override; none for a cluster without the plugin.

    With the user's transport CA, every certificate that it signs is a node's, as in Elasticsearch.
    """
    if not observed.tls.config.secured or observed.hub.distribution != "opensearch":
        return {}
    return {
        "plugins.security.nodes_dn": ["*" if observed.tls.config.transport else f"CN={NODE_COMMON_NAME}"],
        "plugins.security.restapi.roles_enabled": [ADMIN_ROLE, "security_rest_api_access"],
    }


def enable_security_plugin(template: JsonDict, observed: Observation, version: Version) -> None:
    """Add the certificates and the initial users to a generated pod template.

    The two files replace those with the image's demo users. Nodes read them only to create the security index.
    """
    secrets = observed.layout.secrets
    (container,) = template["spec"]["containers"]
    container["env"] = [variable for variable in container["env"] if variable["name"] != DISABLE_SECURITY_PLUGIN]
    # The nodes never get the admin's key.
    admin_ca = {"secretName": secrets.admin, "defaultMode": 0o440, "items": [{"key": CA_BUNDLE, "path": CA_BUNDLE}]}
    template["spec"]["volumes"] += [
        certificate_volume(f"{TRANSPORT}-tls", secrets.transport),
        certificate_volume(f"{HTTP}-tls", secrets.http),
        {"name": f"{ADMIN}-tls", "secret": admin_ca},
        {"name": USERS_VOLUME, "secret": {"secretName": secrets.users, "defaultMode": 0o440}},
    ]
    mounts = [{"name": f"{p}-tls", "mountPath": f"{CONFIG_DIRECTORY}/tls/{p}"} for p in (TRANSPORT, HTTP, ADMIN)]
    mounts += [
        {"name": USERS_VOLUME, "mountPath": f"{CONFIG_DIRECTORY}/opensearch-security/{file}", "subPath": file}
        for file in (FILES[USERS], FILES[ROLE_MAPPINGS])
    ]
    container["volumeMounts"] += [{**mount, "readOnly": True} for mount in mounts]
    if version < OLDEST_WITH_HOT_RELOAD:
        template["metadata"]["annotations"][CERTIFICATES_ANNOTATION] = _certificates_digest(observed)


def _certificates_digest(observed: Observation) -> str:
    """Return a digest that changes with the mounted certificates.

    A new cluster's pods are planned together with its first certificates, so issuing those does not change it.
    """
    tls = observed.tls
    ca = observed.tls.authority
    desired = desired_certificates(observed.key, observed.layout, observed.hub.tls, tls.config)
    state: dict[str, object] = {}
    for part in (TRANSPORT, HTTP, ADMIN):
        leaf = tls.leaves.get(part)
        if part not in desired.secrets:
            state[part] = tls.user_secrets.get(part) or (leaf.subject if leaf is not None else "")
        elif leaf is None or (
            ca is not None
            and leaf.trust == FIRST_TRUST_REVISION
            and leaf.not_before <= ca.not_before + FIRST_ISSUE_SECONDS
        ):
            state[part] = leaf.subject if leaf is not None else desired.subjects[part].digest
        else:
            state[part] = (leaf.trust, leaf.fingerprint if part != ADMIN else "")
    return json_digest(state)
