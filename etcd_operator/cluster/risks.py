"""Rejects a new cluster or an edit that would admit strangers, unless the user has accepted that."""

from __future__ import annotations

from common.sdk import Reason, Refused
from common.sdk.control import has_predecessor, refuse_open_services, refuse_unless_accepted
from common.sdk.resources import etcd_keys
from etcd_operator.api import v1
from etcd_operator.cluster.observation import Observation
from etcd_operator.tls.observation import ca_secret_name
from etcd_operator.users.observation import ALLOW_FULL_ACCESS
from etcd_operator.workload.environment import TOKEN_VARIABLE, token_type


def validate_new_cluster(observed: Observation) -> None:
    """Reject an open Service, a password in plaintext, and a shared CA. A cluster with earlier data keeps them."""
    if not _starts_empty(observed):
        return
    spec = observed.spec
    tls = observed.tls.config.target
    has_users = spec.auth is not None and spec.auth.enabled
    requires_certificate = tls.server and tls.client_authentication and spec.tls.plaintext_clients != "Allow"
    if not has_users and not requires_certificate:
        remedy = "Require client certificates in spec.tls, or set spec.auth"
        refuse_open_services(observed.meta, {"spec.service.type": spec.service.type}, remedy)
    if not has_users and tls.mode == "Own":
        _validate_retained_ca(observed)
    if spec.auth is not None and spec.auth.password_login and not tls.server:
        message = "without TLS, root's password would cross the network unencrypted. Set spec.tls.mode to Own"
        refuse_unless_accepted(observed.meta, Reason("PlaintextPassword", message, "spec.auth.passwordLogin"))
    issuer = spec.tls.issuer_ref if tls.mode == "CertManager" and tls.client_authentication else None
    if issuer is not None and issuer.kind.endswith("ClusterIssuer"):  # external issuers follow this convention
        message = (
            f"whoever gets a certificate from {issuer.kind} {issuer.name}, in any namespace, could connect as root. "
            "Use mode Own, or an Issuer with its own CA"
        )
        refuse_unless_accepted(observed.meta, Reason("SharedIssuer", message, "spec.tls.issuerRef"))


def _validate_retained_ca(observed: Observation) -> None:
    name = ca_secret_name(observed.key.name)
    had_users = any(secret.name == name and etcd_keys.HAD_USERS in secret.annotations for secret in observed.secrets)
    if had_users and observed.meta.annotations.get(ALLOW_FULL_ACCESS) != "true":
        raise Refused(
            "EarlierUsersTrusted",
            f"Secret {name} has the CA of an earlier cluster, whose EtcdUsers would get full access. Delete the "
            f"Secret, set spec.auth, or annotate the cluster with {ALLOW_FULL_ACCESS}=true",
        )


def _starts_empty(observed: Observation) -> bool:
    spec = observed.spec
    has_source = spec.restore_from or spec.import_from or spec.standby or observed.restores.requests
    return observed.key.kind == v1.KIND.key and observed.is_new and not (has_source or has_predecessor(observed.meta))


def validate_token_type(observed: Observation) -> None:
    """Reject a rollout between simple and JWT tokens, during which members with simple ones accept guessable tokens.

    An import compares the type with that of its source instead.
    """
    spec = observed.spec
    before = observed.spec_before_edit
    if before is None or token_type(before.pod_template) == token_type(spec.pod_template) or observed.importing:
        return
    has_users = observed.auth.managed.enabled or (spec.auth is not None and spec.auth.enabled)
    if has_users and len(observed.pods) > 1:
        message = (
            f"while a change of {TOKEN_VARIABLE} rolls out, the members with simple tokens accept guessable ones. "
            "Undo the edit, hibernate the cluster, and repeat the edit once its pods are gone"
        )
        refuse_unless_accepted(observed.meta, Reason("MixedTokens", message, "spec.podTemplate"))
