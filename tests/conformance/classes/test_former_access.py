"""A cluster keeps the credentials for a former destination of its class while that holds its backups."""

import pytest

from common.features.classes.backups.grant import recorded_grant
from common.kube.resource import SECRET
from common.testing.kubernetes.documents import at
from tests.conformance.classes.test_backups import AZURE, offer
from tests.conformance.test_locations import Storage, locations
from tests.conformance.verdicts.clusters import REACTION_SECONDS

SCHEDULES = {"snapshots": [{"name": "often", "schedule": "*/5 * * * *", "retention": {"count": 2}}]}


def states(team):
    if team.name != "prometheus":
        return [state for state, _ in locations(team.scenario)]
    snapshot = team.api.get(team.scenario.adapter.application.snapshot, "db-often")
    return [one["state"] for one in at(snapshot, "status", "backupLocations") or ()]


def is_renewed(team, secret):
    team.api.delete(SECRET, secret)
    return team.scenario.wait(REACTION_SECONDS, lambda: team.api.get(SECRET, secret))


@pytest.mark.parametrize("team", ["etcd", "prometheus", "postgres"], indirect=True)  # the fake nodes have no Azure
def test_the_former_credentials_are_renewed_until_the_location_is_empty(team):
    storage = Storage(team.scenario)
    offer(team, "tokens.default", "namespace", {"sas-token": "sr=c&sig=signature"})
    team.apply_class(defaults=SCHEDULES, backups={"destination": AZURE})
    team.start()
    team.scenario.wait(400)
    (former,) = recorded_grant(team.resource).secret_names

    team.apply_class(defaults=SCHEDULES, backups={"destination": AZURE | {"prefix": "moved"}})
    assert team.scenario.wait(900, lambda: states(team) == ["Current", "Former"])
    assert is_renewed(team, former)

    storage.remaining = 0
    assert team.scenario.wait(900, lambda: states(team) == ["Current"])
    team.scenario.wait(200)
    assert not is_renewed(team, former)


@pytest.mark.parametrize("team", ["etcd"], indirect=True)
def test_leaving_the_class_is_data_loss(team):
    offer(team, "tokens.default", "namespace", {"sas-token": "sr=c&sig=signature"})
    team.apply_class(defaults=SCHEDULES, backups={"destination": AZURE})
    team.start()
    team.scenario.wait(400)
    team.forecast(**team.whole_spec, className="", snapshots=team.schedules)
    (loss,) = team.scenario.forecasts.last.data_loss
    assert "no class renews the credentials" in loss.why


@pytest.mark.parametrize("team", ["etcd", "postgres"], indirect=True)
def test_a_cluster_that_joins_a_class_keeps_its_history(team):
    offer(team, "tokens.default", "namespace", {"sas-token": "sr=c&sig=signature"})
    team.apply_class(defaults=SCHEDULES, backups={"destination": AZURE})
    team.start("", **team.whole_spec, snapshots=team.schedules)
    team.scenario.wait(400)
    ((_, own),) = locations(team.scenario)
    team.apply()
    assert team.scenario.wait(900, lambda: locations(team.scenario)[1:] == [("Former", own)])


@pytest.mark.parametrize("team", ["etcd", "prometheus"], indirect=True)
def test_the_access_is_granted_although_the_secret_of_a_former_destination_is_gone(team):
    for name in ("tokens", "new"):
        offer(team, f"{name}.default", "namespace", {"sas-token": "sr=c&sig=signature"})
    team.apply_class(defaults=SCHEDULES, backups={"destination": AZURE})
    team.start()
    team.scenario.wait(400)
    moved = AZURE | {"prefix": "moved", "namespaceSecrets": {"name": "new"}}
    team.apply_class(defaults=SCHEDULES, backups={"destination": moved})
    assert team.scenario.wait(900, lambda: states(team) == ["Current", "Former"])

    team.api.delete(SECRET, "tokens.default")
    assert team.scenario.wait(300, lambda: "tokens.default" in team.message("BackupAccessGranted"))
    assert team.condition("BackupAccessGranted") == "True CredentialsIssued"
    team.api.delete(SECRET, "new.default")
    assert team.scenario.wait(300, lambda: team.condition("BackupAccessGranted") == "False ClassSecretMissing")
