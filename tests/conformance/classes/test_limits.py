"""A limit rejects an edit, and never stops the management of a running cluster."""

from common.kube.resource import PVC
from tests.conformance.verdicts.plan_command import triad_plan

REJECTED = "False ClassLimitExceeded"


def test_a_new_cluster_that_breaks_a_limit_is_not_created(team):
    team.apply_class(limits={"versions": [team.versions[0]], "minSize": 2, "maxVolumeSize": "50Gi"})
    for spec, complaint in (
        ({"version": team.versions[1]}, f"does not allow {team.versions[1]}"),
        (team.sized(1), "requires at least 2, but this is 1"),
        (team.with_volumes("51Gi"), "at most 50Gi, but this is 51Gi"),
    ):
        team.apply(**spec)
        assert team.condition("Accepted") == REJECTED
        assert complaint in team.message("Accepted")
    assert not team.has_objects


def test_a_cluster_is_created_once_it_has_the_required_backups(team):
    team.apply_class(limits={"backupsRequired": True})
    snapshots = team.scenario.adapter.application.snapshot
    separate = team.api.get(snapshots, team.user.name)
    if separate:
        team.api.delete(snapshots, team.user.name)
    team.apply()
    assert team.condition("Accepted") == REJECTED
    assert not team.has_objects

    if separate:
        team.api.create({"metadata": {"name": team.user.name}, "spec": separate["spec"]}, snapshots)
    team.apply(**({} if separate else {"snapshots": team.schedules}))
    assert team.scenario.wait(120, lambda: team.has_objects)


def test_a_tightened_limit_rejects_only_an_edit_that_breaks_it_anew(team):
    team.apply_class()
    team.start()
    pods = team.pod_uids
    revision = team.record.revision
    team.apply_class(limits={"minSize": 4, "maxVolumeSize": "1Mi"})
    assert (team.condition("Accepted"), team.condition("WithinClassLimits")) == ("True Valid", REJECTED)
    assert team.record.revision == revision

    volumes = [pvc["spec"] for pvc in team.api.all(PVC)]
    (previewed,) = triad_plan(team.scenario.adapter, team.manifest(**team.with_volumes("90Gi")))["resources"]
    assert previewed["rejection"]["reason"] == "ClassLimitExceeded"
    team.apply(**team.with_volumes("90Gi"))
    assert team.condition("Accepted") == REJECTED
    assert team.is_managed()
    assert [pvc["spec"] for pvc in team.api.all(PVC)] == volumes

    team.apply(version=team.versions[0])
    assert (team.condition("Accepted"), team.pod_uids) == ("True Valid", pods)
