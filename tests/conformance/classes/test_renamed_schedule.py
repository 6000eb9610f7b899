"""A class's schedule gets another name and prefix. A Prometheus then gets another PrometheusSnapshot."""

import pytest

from common.testing.kubernetes.documents import at
from tests.conformance.classes.backed_up import apply_class, offer_secrets
from tests.conformance.classes.test_backups import AZURE
from tests.conformance.test_locations import Storage

OFTEN = {"name": "often", "schedule": "*/5 * * * *", "retention": {"maxAge": "14d"}}


@pytest.mark.parametrize("team", ["etcd", "prometheus"], indirect=True)
def test_the_former_location_is_remembered_and_expires(team):
    storage = Storage(team.scenario)
    is_separate = team.name == "prometheus"
    resource = team.scenario.adapter.application.snapshot if is_separate else team.kind.resource
    if is_separate:
        team.api.delete(resource, "db")
    offer_secrets(team)
    apply_class(team, [OFTEN])
    team.apply()
    assert team.scenario.wait(600, lambda: storage.snapshots)
    team.scenario.wait(30)
    before = storage.snapshots[0]

    apply_class(team, [OFTEN | {"name": "renamed"}], destination=AZURE | {"prefix": "moved"})
    assert team.scenario.wait(900, lambda: storage.expiries)
    (owner,) = team.api.all(resource)
    locations = at(owner, "status", "backupLocations")
    assert [(one["state"], "/moved/" in one["url"]) for one in locations] == [("Current", True), ("Former", False)]
    assert storage.expiries[0].option("schedule") == before.option("schedule")
    assert before.option("prefix").startswith(storage.expiries[0].option("prefix"))
