"""Kibana and Cerebro, the companions of a legacy cluster."""

from __future__ import annotations

from common.features.certificates.observation import ObservedCertificate
from es_operator.auth.observation import AuthObservation
from es_operator.cluster.state import TlsConfig
from es_operator.companions.objects import companion_objects
from es_operator.tls.observation import HTTP, TlsObservation
from tests.support.es.observations import new

SPEC = {
    "master-node-replicas": 3, "data-node-replicas": 2, "elastic-search-image": "elasticsearch:8.19.0",
    "kibana": {"image": "kibana:8.19.0"}, "cerebro": {"image": "cerebro:0.9.4"},
}  # fmt: skip


def templates(fingerprint: str, trust: str, password: str = "p") -> dict[str, object]:
    """Return the pod template of each companion by name."""
    leaves = {HTTP: ObservedCertificate(fingerprint=fingerprint, trust=trust)}
    observed = new(
        SPEC,
        "2017",
        tls=TlsObservation(config=TlsConfig(secured=True), leaves=leaves),
        auth=AuthObservation(kibana=password),
    )
    return {
        o["metadata"]["name"]: o["spec"]["template"] for o in companion_objects(observed) if o["kind"] == "Deployment"
    }


def test_companions_restart_when_certificates_change() -> None:
    """They read certificates only at startup, so Kibana would otherwise serve an expired one."""
    first = templates("a", "1")
    renewed = templates("b", "1")
    authority = templates("b", "2")
    assert {name for name in first if first[name] != renewed[name]} == {"kibana-c"}
    assert {name for name in first if renewed[name] != authority[name]} == {"kibana-c", "cerebro-c"}
    assert templates("a", "1") == first


def test_kibana_restarts_when_its_password_changes() -> None:
    """Kibana reads its password only at startup, so it would otherwise be locked out."""
    first = templates("a", "1")
    changed = templates("a", "1", "q")
    assert {name for name in first if first[name] != changed[name]} == {"kibana-c"}
