"""A cluster changes one setting of its class's schedule."""

import json

from common.keys import user_keys
from common.kube.resource import CRON_JOB
from tests.conformance.classes.backed_up import apply_class, is_open, offer_secrets, prefix
from tests.support.class_backups import HOURLY


def test_a_longer_retention_keeps_the_destination_the_search_and_the_other_schedules(team):
    offer_secrets(team)
    apply_class(team, [HOURLY | {"retention": {"count": 24}}, {"name": "daily", "schedule": "@daily"}])
    own = [{"name": "hourly", "retention": {"count": 777}}]
    manifest = team.manifest() if team.name == "prometheus" else team.manifest(snapshots=own)
    if team.name == "prometheus":
        manifest["metadata"]["annotations"][user_keys.SNAPSHOTS] = json.dumps(own)
    team.api.apply(manifest, "kubectl")

    def cron_jobs():
        return {"hourly" in one["metadata"]["name"]: json.dumps(one) for one in team.api.all(CRON_JOB)}

    assert team.scenario.wait(600, lambda: is_open(team) and len(cron_jobs()) == 2)
    assert team.condition("EarlierBackupsIgnored") == "False NoEarlierBackups"
    assert all(prefix(team) in text for text in cron_jobs().values())
    assert {is_hourly: "=777" in text for is_hourly, text in cron_jobs().items()} == {True: True, False: False}
