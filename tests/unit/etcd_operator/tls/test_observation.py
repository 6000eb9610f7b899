"""A cluster keeps its TLS mode unless a switch is requested, and its pods follow from that mode."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Refused
from common.helm.keep import PRUNE_PROTECTION
from etcd_operator.analyze import analyze
from etcd_operator.api.v1_security import TLS
from etcd_operator.api.versions import parse_version
from etcd_operator.backup.objects import observed_source
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.observation import ObservedPvc
from etcd_operator.tls.objects import tls_flags
from etcd_operator.tls.observation import (
    PVC_PEER_TLS,
    TLS_ANNOTATION,
    TLS_OFF,
    TlsConfig,
    TlsObservation,
    decode_tls_config,
    desired_tls_config,
    effective_tls_config,
    encode_tls_config,
)
from etcd_operator.tls.rules import validate_retained_pvc_tls, validate_tls_spec, validate_tls_variables
from tests.support.etcd.observations import KEY, applied, cluster, new, spec

OWN = {"mode": "Own"}


def flags(version: str, **tls: Any) -> dict[str, str]:
    number = parse_version(version)
    assert number is not None
    desired = spec(tls=tls)
    given = tls_flags(desired_tls_config("db", desired.tls), number, KEY, desired)
    return dict(flag.removeprefix("--").split("=", 1) for flag in given)


def test_changed_cluster_domain_does_not_partition_members() -> None:
    """Certificates would be reissued for the new names while the peer URLs keep the old ones."""
    observed = made_with(desired_tls_config("db", spec(tls=OWN).tls), **OWN)
    assert observed.record is not None
    there = ((f"db-{i}", f"https://db-{i}.db.default.svc.corp.example:2380") for i in range(3))
    observed = msgspec.structs.replace(
        observed, record=msgspec.structs.replace(observed.record, initial_cluster=tuple(there))
    )
    with pytest.raises(Refused, match=r"set it back to corp\.example"):
        validate_tls_spec(observed)
    validate_tls_spec(msgspec.structs.replace(observed, spec=spec(tls=OWN, clusterDomain="corp.example")))


def made_with(holding: TlsConfig, **tls: Any) -> Observation:
    observed = cluster("abc", tls=tls)
    assert observed.stateful_set is not None
    agreed = effective_tls_config(desired_tls_config("db", observed.spec.tls), holding, None)
    return msgspec.structs.replace(
        observed,
        stateful_set=msgspec.structs.replace(observed.stateful_set, tls_config=holding),
        tls=TlsObservation(config=agreed),
    )


def test_peers_and_clients_use_only_tls() -> None:
    template = applied(new(tls=OWN), "StatefulSet")["spec"]["template"]
    (container,) = template["spec"]["containers"]
    assert "--listen-peer-urls=https://0.0.0.0:2380" in container["args"]
    assert "--advertise-client-urls=https://$(POD_NAME).db.default.svc:2379" in container["args"]
    assert "--initial-advertise-peer-urls=https://$(POD_NAME).db.default.svc:2380" in container["args"]
    assert "--client-cert-auth=true" in container["args"]
    assert "--peer-client-cert-auth=true" in container["args"]
    assert "=http://0.0.0.0:2381" in " ".join(container["args"]), "the kubelet has no certificate"
    assert {m["mountPath"] for m in container["volumeMounts"]} == {
        "/var/etcd", "/etc/etcd/tls/peer", "/etc/etcd/tls/server",
    }  # fmt: skip
    assert not any("subPath" in m for m in container["volumeMounts"])
    assert {v["secret"]["secretName"] for v in template["spec"]["volumes"]} == {"db-peer-tls", "db-server-tls"}
    data = applied(new(tls=OWN), "ConfigMap")["data"]
    assert "db-0=https://db-0.db.default.svc:2380" in data["ETCD_INITIAL_CLUSTER"]


def test_pod_has_no_tls_settings_when_tls_is_off() -> None:
    template = applied(new(), "StatefulSet")["spec"]["template"]
    annotations = template["metadata"]["annotations"]
    assert annotations.keys() == {"triad.dev/etcd-learner-guard", "triad.dev/etcd-tolerates-defragmentation"}
    assert "volumes" not in template["spec"]
    assert "tls" not in str(template)
    (claim,) = applied(new(), "StatefulSet")["spec"]["volumeClaimTemplates"]
    assert claim["metadata"]["annotations"] == PRUNE_PROTECTION


def test_only_members_are_admitted_as_peers() -> None:
    assert flags("3.4.23", **OWN)["peer-cert-allowed-hostname"] == "db-0.db.default.svc"
    assert flags("3.5.35", **OWN)["experimental-peer-skip-client-san-verification"] == "true"
    assert flags("3.6.16", **OWN)["peer-skip-client-san-verification"] == "true"
    given = flags("3.6.16", mode="Secrets", peerSecret="p")
    assert given["peer-cert-allowed-hostname"] == "db-0.db.default.svc"
    assert "cert-file" not in given
    assert not [f for f in flags("3.3.27", mode="Secrets", peerSecret="p") if "allowed" in f or "skip" in f]


def test_no_client_ca_is_set_without_client_authentication() -> None:
    given = flags("3.6.16", mode="Own", clientAuthentication=False)
    assert "trusted-ca-file" not in given
    assert "client-cert-auth" not in given
    assert given["peer-client-cert-auth"] == "true"


@pytest.mark.parametrize(
    ("holding", "desired", "expected"),
    [
        (TLS_OFF, {"mode": "Own"}, "without TLS; to turn it on, set spec.tls.plaintextClients to Allow"),
        (desired_tls_config("db", spec(tls=OWN).tls), {"mode": "Off"}, "TLS cannot be turned off"),
        (
            desired_tls_config("db", spec(tls=OWN).tls),
            {"mode": "Secrets", "serverSecret": "s", "clientSecret": "c"},
            "the mode cannot change",
        ),
    ],
)
def test_tls_mode_change_is_ignored_and_reported(holding: TlsConfig, desired: dict[str, Any], expected: str) -> None:
    observed = made_with(holding, **desired)
    assert observed.tls.config == holding
    condition = next(c for c in analyze(observed).conditions if c.type == "FieldsNotActedOn")
    assert expected in condition.message
    assert TLS_ANNOTATION in applied(observed, "StatefulSet")["metadata"]["annotations"] or holding == TLS_OFF


def test_tls_is_the_default_only_for_new_clusters() -> None:
    open_ = desired_tls_config("db", TLS())
    assert (open_.mode, open_.peer_scheme, open_.client_scheme) == ("Own", "https", "https")
    assert effective_tls_config(open_, TLS_OFF, None) == TLS_OFF
    assert effective_tls_config(open_, None, False) == TLS_OFF
    observed = made_with(TLS_OFF)
    observed = msgspec.structs.replace(observed, spec=msgspec.structs.replace(observed.spec, tls=TLS()))
    assert not any(c.type == "FieldsNotActedOn" for c in analyze(observed).conditions), "nobody asked for anything"


def test_secret_names_can_change_within_a_mode() -> None:
    before = desired_tls_config("db", spec(tls={"mode": "Secrets", "serverSecret": "old", "clientSecret": "c"}).tls)
    observed = made_with(before, mode="Secrets", serverSecret="new", clientSecret="c")
    assert observed.tls.config.server == "new"
    assert not any(c.type == "FieldsNotActedOn" for c in analyze(observed).conditions)


def test_tls_annotation_round_trips() -> None:
    for tls in ({}, OWN, {"mode": "Secrets", "peerSecret": "p"}, {"mode": "Own", "clientAuthentication": False}):
        desired = desired_tls_config("db", spec(tls=tls).tls)
        assert decode_tls_config(encode_tls_config(desired)) == desired
    assert decode_tls_config("") == decode_tls_config("nonsense") == TLS_OFF


def with_retained_pvcs(by_tls: bool, **tls: Any) -> Observation:
    claims = (ObservedPvc(name="data-db-0", pod="db-0", ordinal=0, uid="c", peers_by_tls=by_tls),)
    desired = new(tls=tls)
    agreed = effective_tls_config(desired.tls.config, None, by_tls)
    return msgspec.structs.replace(desired, claims=claims, tls=TlsObservation(config=agreed))


def test_members_on_retained_pvcs_keep_their_peer_scheme() -> None:
    assert with_retained_pvcs(False, **OWN).tls.config == TLS_OFF
    validate_retained_pvc_tls(with_retained_pvcs(True, **OWN))
    with pytest.raises(Refused, match="that used peer TLS"):
        validate_retained_pvc_tls(with_retained_pvcs(True, mode="Off"))
    claim = applied(new(tls=OWN), "StatefulSet")["spec"]["volumeClaimTemplates"][0]
    assert claim["metadata"]["annotations"] == {**PRUNE_PROTECTION, TLS_ANNOTATION: PVC_PEER_TLS}


@pytest.mark.parametrize(
    ("tls", "expected"),
    [
        ({"mode": "Secrets"}, "requires peerSecret"),
        ({"mode": "Secrets", "serverSecret": "s"}, "spec.tls.clientSecret"),
        ({"mode": "CertManager"}, "spec.tls.issuerRef"),
        ({"mode": "Own", "names": ["a b"]}, "spec.tls.names"),
        ({"mode": "Own", "names": ["x,DNS:evil"]}, "spec.tls.names"),
        ({"mode": "Own", "validity": "10m"}, "spec.tls.validity"),
    ],
)
def test_invalid_tls_spec_is_rejected(tls: dict[str, Any], expected: str) -> None:
    with pytest.raises(Refused, match=expected):
        validate_tls_spec(new(tls=tls))


def test_names_and_addresses_of_any_sort_are_accepted() -> None:
    validate_tls_spec(
        new(tls={"mode": "Own", "names": ["etcd.example.com", "*.example.com", "192.0.2.7", "2001:db8::1"]})
    )


def test_before_3_4_a_client_could_pass_as_a_peer() -> None:
    with pytest.raises(Refused, match=r"requires etcd 3\.4 or later"):
        validate_tls_spec(new(version="3.3.27", tls=OWN))
    validate_tls_spec(new(version="3.3.27", tls={"mode": "Secrets", "peerSecret": "p"}))


def test_variable_that_conflicts_with_a_tls_flag_is_rejected() -> None:
    env = {"spec": {"containers": [{"name": "etcd", "env": [{"name": "ETCD_TRUSTED_CA_FILE", "value": "/x"}]}]}}
    with pytest.raises(Refused, match="ETCD_TRUSTED_CA_FILE"):
        validate_tls_variables(new(podTemplate=env, tls=OWN))
    validate_tls_variables(new(podTemplate=env))


def test_job_mounts_only_the_keys_that_it_needs() -> None:
    job = observed_source(new(tls=OWN))
    assert job.endpoints == ("https://db-client.default.svc:2379",)
    assert (job.tls_secret, job.tls_keys) == ("db-client-tls", ())
    plain = observed_source(new())
    assert (plain.endpoints, plain.tls_secret) == (("http://db-client.default.svc:2379",), "")


def test_certificate_that_is_not_renewed_is_reported() -> None:
    from common.features.certificates.observation import ObservedCertificate

    day = 86400.0
    leaf = ObservedCertificate(not_before=0.0, not_after=90 * day)
    observed = TlsObservation(leaves={"peer": leaf})
    assert not observed.expires_soon(61 * day)
    assert observed.expires_soon(76 * day)
    assert not TlsObservation(leaves={"peer": ObservedCertificate(not_before=0.0, not_after=3650 * day)}).expires_soon(
        3600 * day
    )
