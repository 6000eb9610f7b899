"""A manifest that names no class arrives before the default class, or in a namespace without its labels."""

import pytest

from common.features.backups.recovery.observe import RECENT_SECONDS
from common.features.classes.choice import CLASS_WAIT_SECONDS
from common.kube.resource import NAMESPACE
from tests.conformance.classes.backed_up import CONTAINER, apply_class, is_open, offer_secrets, prefix, stored
from tests.conformance.classes.team import CLASS
from tests.conformance.prom.adapter import SNAPSHOT

PRODUCTION = {"tier": "production"}


@pytest.fixture(autouse=True)
def no_own_schedule(team):
    if team.name == "prometheus":
        team.api.delete(team.scenario.adapter.application.snapshot, team.user.name)


def create(team, class_name=None):
    team.api.apply(team.manifest(class_name, **team.whole_spec), "kubectl")


def apply_class_for_production(team):
    offer_secrets(team)
    apply_class(team, default=True, namespaceSelector={"matchLabels": PRODUCTION})


def test_a_manifest_that_arrives_just_before_the_default_class_gets_it(team):
    offer_secrets(team)
    create(team)
    team.scenario.wait(2)
    assert (team.condition("Accepted"), team.has_objects) == ("False AwaitingClass", False)
    assert team.condition("Stalled") is None, "a GitOps tool would give up"
    apply_class(team, default=True)
    assert team.scenario.wait(600, lambda: is_open(team))
    assert (team.record.name, team.condition("EarlierBackupsIgnored")) == (CLASS, "False NoEarlierBackups")


def test_another_class_that_arrives_first_does_not_end_the_wait(team):
    offer_secrets(team)
    apply_class(team, name="special")
    create(team)
    team.scenario.wait(10)
    assert (team.condition("Accepted"), team.has_objects) == ("False AwaitingClass", False)
    apply_class(team, default=True)
    assert team.record.name == CLASS


def test_the_wait_for_a_class_ends(team):
    offer_secrets(team)
    create(team)
    assert team.scenario.wait(CLASS_WAIT_SECONDS + 60, lambda: team.has_objects)


def test_a_cluster_that_missed_its_class_says_so_and_searches_when_it_joins(team):
    create(team)
    team.scenario.wait(2)
    assert team.condition("Accepted") != "False AwaitingClass", "an installation without classes does not wait"
    team.scenario.settle()
    pods = team.pod_uids
    offer_secrets(team)
    apply_class(team, default=True)
    assert (team.record, team.condition("ClassApplied"), team.pod_uids) == (None, "False DefaultClassMissed", pods)

    create(team, "")
    team.scenario.wait(RECENT_SECONDS)
    assert team.condition("ClassApplied") is None

    create(team, CLASS)
    assert team.scenario.wait(600, lambda: team.condition("EarlierBackupsIgnored") == "False NoEarlierBackups")


@pytest.mark.parametrize("is_readable", [True, False])
def test_a_namespace_without_its_label_stays_closed_beside_its_backups(team, is_readable):
    stored(team)[f"{prefix(team)}/.owner.json"] = b"{}"
    if not is_readable:
        team.scenario.kubernetes.buckets.unreachable.add(CONTAINER)
    apply_class_for_production(team)
    create(team)
    team.scenario.wait(300)
    assert (team.condition("Accepted"), team.has_objects) == ("False NamespaceNotSelected", False)
    assert prefix(team) in team.message("Accepted")

    team.api.patch(NAMESPACE, "default", {"metadata": {"labels": PRODUCTION}})
    assert team.scenario.wait(120, lambda: team.record)


def test_a_namespace_that_the_class_never_backed_up_is_not_held_back(team):
    stored(team)[f"{prefix(team)}-2/.owner.json"] = b"{}"
    apply_class_for_production(team)
    create(team)
    team.scenario.settle()
    assert (team.record, team.condition("ClassApplied"), len(stored(team))) == (None, None, 1)


def test_a_cluster_with_a_schedule_of_its_own_misses_nothing(team):
    own = {"snapshots": team.schedules} if team.schedules else {}
    if team.name == "prometheus":
        schedule = {"metadata": {"name": "own"}, "spec": SNAPSHOT | {"schedule": "@daily"}}
        team.api.create(schedule, team.scenario.adapter.application.snapshot)
    team.start(None, **team.whole_spec, **own)
    offer_secrets(team)
    apply_class(team, default=True)
    assert (team.record, team.condition("ClassApplied")) == (None, None)
