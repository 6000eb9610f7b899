"""A failed TLS handshake reaches the status, whatever else the cluster is doing."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from common.features.certificates.handshake_error import Cause, HandshakeError
from common.features.certificates.observation import ObservedCertificate
from etcd_operator.analyze import analyze
from etcd_operator.quorum_loss.quorum import quorum_is_lost
from etcd_operator.tls.observation import TlsConfig, TlsObservation
from tests.support.etcd.observations import cluster, new, next_actions, terminating

EXPIRED = HandshakeError(Cause.EXPIRED, "its certificate was not accepted (certificate has expired)")
REJECTED = HandshakeError(Cause.REJECTED, "it rejected the client certificate (unknown ca)")
TLS = TlsObservation(
    config=TlsConfig(mode="Secrets", server="servers", client="mine"),
    leaves={"server": ObservedCertificate(trust="new")},
)
BLIND = cluster("abc", known=False)


def failing(observed, error, *pods, trust="new"):
    started = tuple(replace(pod, trust=trust) for pod in observed.pods)
    return replace(observed, tls=TLS, pods=started, handshake_errors=dict.fromkeys(pods, error))


def conditions(observed):
    return {condition.type: condition for condition in analyze(observed).conditions}


@pytest.mark.parametrize(
    "observed",
    [
        pytest.param(BLIND, id="no quorum"),
        pytest.param(cluster("abc", down="b"), id="quorum"),
        pytest.param(replace(new(), pods=BLIND.pods), id="first start"),
        pytest.param(replace(BLIND, spec=replace(BLIND.spec, paused=True)), id="paused"),
        pytest.param(replace(BLIND, spec=replace(BLIND.spec, version="2.0.0")), id="rejected spec"),
    ],
)
def test_status_names_the_member_the_error_and_the_remedy(observed):
    found = conditions(failing(observed, EXPIRED, "db-1"))
    assert (found["Degraded"].status, found["Degraded"].reason) == ("True", "HandshakeFailed")
    assert found["HandshakeFailed"].message == (
        "TLS handshake with db-1 failed: its certificate was not accepted (certificate has expired). Renew the server "
        "certificate or its CA, and check the clocks of the nodes. The certificates are in mine, servers"
    )


def test_cluster_that_cannot_be_reached_is_not_reported_as_waiting_for_members():
    assert conditions(failing(BLIND, EXPIRED, "db-0"))["Available"].reason == "HandshakeFailed"


@pytest.mark.parametrize(
    ("observed", "trust", "remedy"),
    [
        (BLIND, "new", "Use a valid client certificate"),
        (BLIND, "old", "The operator restarts db-0, db-1"),
        (cluster("abc", known=False, ephemeral=True), "old", "would lose their data"),
        (terminating(BLIND, "a"), "old", "would lose their data"),
    ],
)
def test_a_restart_is_announced_only_for_a_new_ca_and_if_it_keeps_the_data(observed, trust, remedy):
    assert remedy in conditions(failing(observed, REJECTED, "db-0", "db-1", trust=trust))["Degraded"].message


def deleted_pods(observed):
    return [action.split()[-1] for action in next_actions(observed) if action.startswith("Delete Pod")]


OUTDATED = cluster("abc", known=False, outdated="abc")
UNTRUSTED = HandshakeError(Cause.UNTRUSTED, "its certificate was not accepted (unknown issuer)")


@pytest.mark.parametrize("error", [REJECTED, EXPIRED])
def test_members_that_reject_the_current_ca_restart_together(error):
    assert deleted_pods(failing(OUTDATED, error, "db-0", "db-2", trust="old")) == ["db-0", "db-2"]


def test_members_that_reject_new_peers_restart_although_they_have_a_quorum():
    observed = failing(cluster("abc", outdated="abc"), REJECTED, trust="old")
    observed = replace(observed, tls=replace(TLS, rejecting_peers=("db-0", "db-1", "db-2")))
    assert deleted_pods(observed) == ["db-0", "db-1", "db-2"]


@pytest.mark.parametrize(
    ("observed", "error", "trust"),
    [
        pytest.param(OUTDATED, REJECTED, "new", id="the restart loads no other CA"),
        pytest.param(OUTDATED, UNTRUSTED, "old", id="it still serves the previous clients"),
        pytest.param(cluster("abc", known=False, outdated="abc", ephemeral=True), REJECTED, "old", id="emptyDir"),
        pytest.param(terminating(OUTDATED, "a"), REJECTED, "old", id="terminating PVC"),
    ],
)
def test_member_keeps_running_if_its_restart_is_useless_or_harmful(observed, error, trust):
    assert deleted_pods(failing(observed, error, "db-0", trust=trust)) == []


def test_outdated_member_that_fails_the_handshake_restarts_first():
    observed = cluster("abc", down="b", outdated="abc")
    observed = replace(observed, pods=tuple(replace(pod, ready=True) for pod in observed.pods))
    assert next_actions(observed) == []
    assert next_actions(failing(observed, REJECTED, "db-1")) == ["RestartMember db-1"]


def test_quorum_is_not_declared_lost_while_a_member_cannot_be_asked():
    observed = cluster("abc", lost="bc", known=False)
    assert quorum_is_lost(observed)
    assert not quorum_is_lost(failing(observed, EXPIRED, "db-0"))
