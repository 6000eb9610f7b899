"""Which edits of spec.tls start, continue or call off a switch, and what each stage serves."""

import pytest

from etcd_operator.tls.observation import TLS_OFF, decode_tls_config, desired_tls_config, encode_tls_config
from etcd_operator.tls.switch_observation import current_tls_config, next_stage
from tests.support.etcd.observations import spec

OWN = {"mode": "Own"}
PEER = {"mode": "Secrets", "peerSecret": "p"}
SERVER = {"mode": "Secrets", "serverSecret": "s", "clientSecret": "c"}
ALLOW = {"plaintextClients": "Allow"}
DENY = {"plaintextClients": "Deny"}


def created(tls):
    return desired_tls_config("db", spec(tls=tls).tls)


def edited(deployed, tls, *arguments, **options):
    return current_tls_config("db", spec(tls=tls).tls, deployed, *arguments, **options)


def stages(deployed, tls):
    """Return each configuration from the edit to the end of the switch, as it is read back from storage."""
    found = [edited(deployed, tls)]
    while found[-1].switch is not None:
        found.append(edited(decode_tls_config(encode_tls_config(next_stage(found[-1]))), tls))
    return found


def served(config):
    """The stage, the schemes of the client and peer ports, and the scheme that the operator connects with."""
    clients = "both" if config.mounted.plaintext_clients else config.mounted.client_scheme
    return f"{config.stage} {clients} {config.peer_scheme} {config.client_scheme}"


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ({"mode": "Off"}, OWN | ALLOW, "Issuing http http http, Preparing both http http, Advertising both http https, "
                                       "Encrypting both https https, None both https https"),
        ({"mode": "Off"}, DENY, "Issuing http http http, Preparing both http http, Advertising both http https, "
                                "Encrypting https https https, None https https https"),
        (SERVER, SERVER | PEER | DENY, "Issuing https http https, Preparing https http https, "
                                       "Advertising https http https, Encrypting https https https, "
                                       "None https https https"),
        (PEER, SERVER | PEER | DENY, "Issuing http https http, Preparing both https http, "
                                     "Advertising both https https, None https https https"),
        (OWN, OWN | ALLOW, "None both https https"),
        (OWN | ALLOW, OWN, "None https https https"),
        (SERVER | ALLOW, DENY, "None https http https"),
    ],
)  # fmt: skip
def test_stages(before, after, expected):
    assert ", ".join(map(served, stages(created(before), after))) == expected


@pytest.mark.parametrize("tls", [{}, OWN, PEER, SERVER | PEER, {"mode": "Off"} | ALLOW])
def test_no_spec_that_an_earlier_release_stored_starts_a_switch(tls):
    assert edited(TLS_OFF, tls) == TLS_OFF


@pytest.mark.parametrize("tls", [OWN | ALLOW, PEER | ALLOW])
def test_mode_does_not_change_and_no_half_is_removed(tls):
    found = edited(created(SERVER), tls)
    assert (found.switch, found.secrets) == (None, ("s", "c"))


@pytest.mark.parametrize("reverted", [{"mode": "Off"}, OWN])
def test_switch_is_called_off_only_before_clients_may_use_tls(reverted):
    issuing, preparing, advertising, encrypting, _ = stages(TLS_OFF, OWN | ALLOW)
    assert edited(issuing, reverted) == edited(preparing, reverted) == TLS_OFF
    assert [edited(config, reverted).stage for config in (advertising, encrypting)] == ["Advertising", "Encrypting"]


def test_asking_for_no_tls_does_not_lock_plaintext_clients_out():
    for config in stages(TLS_OFF, OWN | ALLOW)[2:]:
        assert edited(config, {"mode": "Off"}) == config


def test_another_mode_starts_over_with_its_certificates():
    preparing = stages(TLS_OFF, OWN | ALLOW)[1]
    assert edited(preparing, SERVER | ALLOW).stage == "Issuing"


def test_recreated_resource_resumes_on_its_volumes_without_opening_plaintext():
    assert served(edited(None, OWN | DENY, False, only_volumes=True)) == "Advertising https http https"
    assert served(edited(None, OWN | ALLOW, True, only_volumes=True)) == "None both https https"
    assert edited(None, OWN, False, only_volumes=True) == TLS_OFF
