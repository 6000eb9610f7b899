"""A copy has the class of its original, and as a replacement it backs up in its own place."""

import re

from common.cli.backup.subject import subject_of
from common.cli.backup.target import choose_target, creation_fields
from common.cli.features.cluster import Cluster
from common.control.spec.accepted_spec import fields_in_effect
from common.keys import user_keys
from common.kube.resource import CRON_JOB
from common.resources.decode import decode
from common.testing.kubernetes.documents import at, condition_of
from tests.conformance.classes.test_backups import AZURE, offer

COPY = "second"


def start_with_schedule(team):
    offer(team, "tokens.default", "namespace", {"sas-token": "sr=c&sig=signature"})
    team.apply_class(
        defaults={"snapshots": [{"name": "rare", "schedule": "0 0 1 7 *"}]}, backups={"destination": AZURE}
    )
    team.start()


def restore_copy(team):
    """Do what `triad restore --into` does."""
    adapter = team.scenario.adapter
    application = adapter.application
    snapshot = adapter.request_snapshot(team.user)
    team.scenario.settle()
    kind = next(kind for kind in application.clusters if kind.resource == team.user.resource)
    target = choose_target(subject_of(Cluster(application, kind, team.user.cluster)), COPY)
    source = adapter.copy_source(snapshot)
    if "destination" in source:
        source["destination"] = fields_in_effect(team.resource)["snapshots"][0]["destination"]
    spec = {application.cluster_field: COPY, "source": source, **creation_fields(target, "")}
    name = team.user.run(application.restore, spec, plan=False)
    expect(team, lambda: at(team.api.get(application.restore, name), "status", "phase") == "Succeeded")
    expect(team, lambda: is_available(team))


def expect(team, true):
    assert team.scenario.wait(900, true), str(at(team.api.get(team.user.resource, COPY), "status", "conditions"))


def is_available(team):
    return condition_of(team.api.get(team.user.resource, COPY), "Available").get("status") == "True"


def scheduled_jobs(team):
    """Return the templates of the copy's CronJobs, as text."""
    own = (one for one in team.api.all(CRON_JOB) if one["metadata"]["name"].startswith(COPY))
    return [str(one["spec"]["jobTemplate"]["spec"]["template"]["spec"]) for one in own]


def test_a_replacement_backs_up_in_its_own_folder_with_its_own_credentials(team):
    start_with_schedule(team)
    restore_copy(team)
    assert decode(team.kind, team.api.get(team.user.resource, COPY)).class_record.name == team.record.name
    assert not scheduled_jobs(team)

    team.api.patch(team.user.resource, COPY, {"metadata": {"annotations": {user_keys.COPY_OF: None}}})
    expect(team, lambda: scheduled_jobs(team) and is_available(team))
    for job in scheduled_jobs(team):
        assert re.findall(r"'--(?:prefix|base-path)=namespaces/default/\w+/(\w+)", job) == [COPY]
        assert "'secretName': 'db-" not in job


def test_a_copy_starts_although_the_class_was_deleted(team):
    start_with_schedule(team)
    team.delete_class()
    restore_copy(team)
    assert decode(team.kind, team.api.get(team.user.resource, COPY)).class_record is None
