"""Settings that admit strangers need the user's consent, unless the cluster already has them."""

import pytest
from msgspec.structs import replace

from common.sdk import Refused
from etcd_operator.analyze import analyze
from etcd_operator.auth.observation import AuthObservation, ManagedAuth
from etcd_operator.cluster.risks import validate_new_cluster, validate_token_type
from tests.support.etcd.observations import accepting, cluster, new

OFF = {"mode": "Disabled"}
LOGIN = {"rootPasswordSecret": {"name": "root"}, "passwordLogin": True}
BALANCED = {"type": "LoadBalancer"}
JWT = {"spec": {"containers": [{"name": "etcd", "env": [{"name": "ETCD_AUTH_TOKEN", "value": "jwt,ttl=5m"}]}]}}
RISKS = [
    ("OpenService", {"tls": OFF, "service": BALANCED}),
    ("OpenService", {"tls": {"mode": "Own", "clientAuthentication": False}, "service": {"type": "NodePort"}}),
    ("OpenService", {"tls": {"mode": "Own", "plaintextClients": "Allow"}, "service": BALANCED}),
    ("PlaintextPassword", {"tls": OFF, "auth": LOGIN}),
    ("SharedIssuer", {"tls": {"mode": "CertManager", "issuerRef": {"name": "company", "kind": "ClusterIssuer"}}}),
]


@pytest.mark.parametrize(("reason", "fields"), RISKS)
def test_new_cluster_needs_consent(reason, fields):
    observed = new(**fields)
    observed = replace(observed, tls=replace(observed.tls, cert_manager_installed=True))
    with pytest.raises(Refused, match=f"add {reason} to the annotation"):
        analyze(accepting(observed, "MixedTokens"))
    assert analyze(accepting(observed, f"MixedTokens, {reason}")).steps


@pytest.mark.parametrize("fields", [fields for _, fields in RISKS])
def test_cluster_with_earlier_data_keeps_its_settings(fields):
    assert validate_new_cluster(replace(new(**fields), claims=cluster().claims)) is None
    assert validate_new_cluster(new(**fields, restoreFrom={"destination": {"bucket": "backups"}})) is None


@pytest.mark.parametrize(
    "fields", [{"tls": {"mode": "Own"}}, {"tls": {"mode": "Own", "clientAuthentication": False}, "auth": LOGIN}]
)
def test_closed_cluster_may_have_a_load_balancer(fields):
    assert analyze(new(**fields, service=BALANCED)).steps


@pytest.mark.parametrize(("before", "after"), [({}, JWT), (JWT, {})])
def test_token_type_changes_only_while_no_members_would_differ(before, after):
    edited = replace(cluster(podTemplate=after), spec_before_edit=cluster(podTemplate=before).spec)
    assert not analyze(edited).rejects_spec
    with_users = replace(edited, auth=AuthObservation(managed=ManagedAuth(enabled=True)))
    assert analyze(with_users).reasons[0].code == "MixedTokens"
    assert not analyze(accepting(with_users, "MixedTokens")).rejects_spec
    assert validate_token_type(replace(with_users, pods=())) is None
