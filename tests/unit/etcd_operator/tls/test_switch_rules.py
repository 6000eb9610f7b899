"""The steps that turn TLS on for a running cluster."""

import pytest
from msgspec.structs import replace

from common.control.plan import Apply
from etcd_operator.analyze import analyze
from etcd_operator.api import coreos_v1beta2
from etcd_operator.cluster.state import decode_record
from etcd_operator.live_import.observation import ImportState
from etcd_operator.membership.observation import Member
from etcd_operator.tls.observation import TLS_ANNOTATION, TLS_OFF, TlsObservation
from etcd_operator.tls.switch_observation import current_tls_config, next_stage
from etcd_operator.tls.switch_rules import ignored_tls_change, next_url_update
from tests.support.etcd.observations import applied, cluster, next_actions, reasons

SECRETS = {"mode": "Secrets", "peerSecret": "p", "serverSecret": "s", "clientSecret": "c", "plaintextClients": "Allow"}
REQUESTED = {"mode": "CertManager", "issuerRef": {"name": "ca"}, "plaintextClients": "Allow"}
SCHEDULES = [{"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups"}, "continuous": True}]
BOTH = ("http", "https")


def at(stage, schemes=("http",), tls=SECRETS, **fields):
    """A cluster whose StatefulSet is at this stage of the switch, or past it for None."""
    observed = cluster(tls=tls, **fields)
    config = current_tls_config("db", observed.spec.tls, TLS_OFF)
    while config.stage != stage:
        config = next_stage(config)
    urls = {m.id: [m.url.replace("http", scheme) for scheme in schemes] for m in observed.members}
    return replace(
        observed,
        tls=TlsObservation(config=config, cert_manager_installed=True),
        stateful_set=replace(observed.stateful_set, tls_config=config),
        members=tuple(replace(m, url=urls[m.id][0], other_urls=tuple(urls[m.id][1:])) for m in observed.members),
        claims=tuple(replace(pvc, peers_by_tls=bool(config.peer)) for pvc in observed.claims),
    )


def saved(observed):
    """The record as the plan leaves it."""
    objects = [s.action.object for s in analyze(observed).steps if isinstance(s.action, Apply)]
    return decode_record([o for o in objects if o["metadata"]["name"] == "db-members"][-1]["data"])


def template(observed):
    return applied(observed, "StatefulSet")["spec"]["template"]


def condition(observed, type_):
    return next((c.message for c in analyze(observed).conditions if c.type == type_), "")


def test_only_two_stages_change_the_pod_template():
    issuing, preparing, advertising, encrypting, done = (
        template(at(stage)) for stage in ("Issuing", "Preparing", "Advertising", "Encrypting", None)
    )
    assert template(cluster()) == issuing != preparing == advertising != encrypting == done
    assert {
        "--listen-client-urls=https://0.0.0.0:2379,http://0.0.0.0:2379",
        "--listen-peer-urls=http://0.0.0.0:2380",
        "--peer-cert-file=/etc/etcd/tls/peer/tls.crt",
    } < set(preparing["spec"]["containers"][0]["args"])


@pytest.mark.parametrize(
    ("stage", "schemes", "following"),
    [("Issuing", ("http",), "Preparing"), ("Preparing", ("http",), "Advertising"),
     ("Advertising", BOTH, "Encrypting"), ("Encrypting", ("https",), None)],
)  # fmt: skip
def test_stage_ends_only_when_every_member_is_healthy_and_current(stage, schemes, following):
    observed = at(stage, schemes)
    assert (saved(observed).tls.stage, saved(observed).version) == (following, observed.record.version)
    for fault in ("down", "outdated", "unready", "behind", "learner"):
        assert saved(at(stage, schemes, **{fault: "c"})).tls.stage == stage, fault
    for stale in ({"settled": False}, {"tls_config": TLS_OFF}):
        assert saved(replace(observed, stateful_set=replace(observed.stateful_set, **stale))).tls.stage == stage


def test_record_has_the_configuration_only_during_the_switch():
    assert saved(cluster()).tls is saved(at(None, ("https",))).tls is None


def test_https_url_is_added_before_the_restart_and_http_is_removed_after_it():
    urls = ("http://db-0.db.default.svc:2380", "https://db-0.db.default.svc:2380")
    assert next_url_update(at("Preparing")) is None
    assert next_url_update(at("Advertising")).urls == urls
    assert saved(at("Advertising")).tls.stage == "Advertising"
    assert next_actions(at("Encrypting", BOTH, outdated="c")) == ["RestartMember db-2"]
    assert next_url_update(at("Encrypting", BOTH)).urls == next_url_update(at(None, BOTH)).urls == urls[1:]


def test_joining_member_gets_every_peer_url():
    assert len(saved(at("Encrypting", BOTH, outdated="abc")).initial_cluster) == 6


@pytest.mark.parametrize(("stage", "scheme"), [("Advertising", "http:"), ("Encrypting", "https:")])
def test_learner_gets_the_scheme_of_the_template(stage, scheme):
    (url,) = (s.action.url for s in analyze(at(stage, BOTH, size=4)).steps if hasattr(s.action, "url"))
    assert url.startswith(scheme)


def test_pvcs_record_peer_tls_because_their_template_is_immutable():
    for stage in ("Encrypting", None):
        observed = at(stage, ("https",))
        observed = replace(observed, claims=(*observed.claims[:2], replace(observed.claims[2], peers_by_tls=False)))
        assert next_actions(observed) == ["RecordPeerTls"]
        (claim,) = applied(observed, "StatefulSet")["spec"]["volumeClaimTemplates"]
        assert TLS_ANNOTATION not in claim["metadata"].get("annotations", {})
    assert next_actions(at("Advertising", BOTH)) == []


@pytest.mark.parametrize("kind", ["CronJob", "Deployment"])
def test_backups_use_https_once_every_member_serves_it(kind):
    before, after = (str(applied(at(stage, snapshots=SCHEDULES), kind)) for stage in ("Preparing", "Advertising"))
    assert ("http://db-client" in before, "--tls" in before) == (True, False)
    assert ("https://db-client" in after, "--tls" in after) == (True, True)


def test_cluster_is_repaired_while_cert_manager_has_not_issued():
    def pending(**fields):
        observed = at("Issuing", tls=REQUESTED, **fields)
        return replace(observed, tls=replace(observed.tls, pending=("db-peer-tls",)))

    assert (reasons(pending()), saved(pending()).tls.stage) == (["WaitingForCertificates"], "Issuing")
    assert applied(pending(), "Certificate")["spec"]["secretName"] == "db-peer-tls"
    assert template(replace(pending(), stateful_set=None))["spec"].get("volumes") is None
    assert next_actions(pending(lost="c")) == ["RemoveMember db-2"]
    missing = replace(pending(), tls=replace(pending().tls, cert_manager_installed=False))
    assert reasons(missing)[0] == "CertManagerMissing"


def test_switch_waits_for_members_that_the_operator_cannot_restart():
    observed = at("Issuing")
    other = Member(id=9, pod="", url="http://old:2380", alive=True)
    shared = replace(observed, members=(*observed.members, other))
    assert saved(shared).tls.stage == "Issuing"
    assert "unmanaged members" in condition(shared, "FieldsNotActedOn")
    assert "import has completed" in ignored_tls_change(replace(observed, import_state=ImportState(stage="Joining")))


def test_status_names_the_stage_and_how_to_end_the_period():
    assert "stage Preparing" in condition(at("Preparing", outdated="abc"), "Progressing")
    assert "stage Preparing" in condition(at("Preparing", down="a", leader="b"), "Progressing")
    assert "must not use https yet" in condition(at("Preparing"), "AtRisk")
    assert "plaintextClients to Deny" in condition(at(None, ("https",)), "AtRisk")
    assert reasons(at(None, ("https",))) == []
    assert condition(at(None, ("https",), SECRETS | {"plaintextClients": "Deny"}), "AtRisk") == ""


def test_legacy_kind_is_not_pointed_to_a_field_that_it_lacks():
    observed = cluster(tls={"mode": "Secrets", "peerSecret": "p"})
    legacy = replace(observed, key=type(observed.key)(coreos_v1beta2.KIND.key, "default", "db"))
    assert "restore a snapshot" in ignored_tls_change(legacy)


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"tls": {"mode": "Off", "plaintextClients": "Deny"}}, "set spec.tls.mode to Own"),
        ({"tls": {"mode": "Secrets", "peerSecret": "p", "plaintextClients": "Deny"}}, "set spec.tls.serverSecret"),
        ({"tls": SECRETS, "version": "3.5.7", "made": "3.5.7"}, "requires etcd 3.5.8"),
        ({"tls": SECRETS, "version": "3.5.35", "made": "3.4.23"}, "requires etcd 3.5.8"),
    ],
)
def test_impossible_request_is_rejected(fields, expected):
    plan = analyze(cluster(**fields))
    assert (plan.rejects_spec, expected in plan.reasons[0].message) == (True, True)
