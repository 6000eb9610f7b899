"""A limit rejects an edit, and never stops the management of a running cluster."""

from common.kube.resource import PVC, STATEFUL_SET, STORAGE_CLASS
from tests.conformance.verdicts.clusters import REACTION_SECONDS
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


def set_schedule(team, **fields):
    """Apply the cluster with one schedule, which has these fields."""
    snapshots = team.scenario.adapter.application.snapshot
    if separate := team.api.get(snapshots, team.user.name):
        team.schedules = team.schedules or [separate["spec"]]
        team.api.delete(snapshots, team.user.name)
        team.api.create({"metadata": {"name": team.user.name}, "spec": team.schedules[0] | fields}, snapshots)
        team.apply()
        team.scenario.wait(REACTION_SECONDS)
    else:
        team.apply(snapshots=[team.schedules[0] | fields])


def test_a_schedule_whose_backups_would_not_count_is_not_the_required_one(team):
    team.apply_class(limits={"backupsRequired": True})
    team.api.create(
        {"metadata": {"name": "disposable"}, "provisioner": "csi", "reclaimPolicy": "Delete"}, STORAGE_CLASS
    )
    claim = {"storageClassName": "disposable", "accessModes": ["ReadWriteMany"]}
    team.api.create(
        {"metadata": {"name": "backups"}, "spec": claim | {"resources": {"requests": {"storage": "1Gi"}}}}, PVC
    )
    cases = [
        ({"suspend": True}, "is suspended"),
        ({"schedule": "0 0 30 2 *"}, "never runs"),
        ({"schedule": "0 25 * * *"}, "is invalid"),
        ({"destination": {"volume": {"claimName": "backups"}}}, "VolumeNotRetained"),
        *([({"indices": ["logs-*"]}, "omits the indices")] if team.name == "elasticsearch" else []),
    ]
    for fields, complaint in cases:
        set_schedule(team, **fields)
        assert team.condition("Accepted") == REJECTED
        assert complaint in team.message("Accepted")
    assert not team.api.all(STATEFUL_SET)


def with_image(team, image):
    container = {"containers": [{"name": team.name, "image": image}]}
    if team.name == "elasticsearch":
        return {"nodeSets": [{"name": "all", "podTemplate": {"spec": container}}]}
    return container if team.name == "prometheus" else {"podTemplate": {"spec": container}}


def test_an_own_image_needs_the_tag_of_an_allowed_version(team):
    allowed, other, _ = team.versions
    team.apply_class(limits={"versions": [allowed]})
    for image in (f"example.com/db:{other}", f"example.com/db@sha256:{'0' * 64}"):
        whole = [] if team.name == "postgres" else [{"image": image, "version": allowed}]
        for spec in (with_image(team, image), *whole):
            team.apply(**spec)
            assert team.condition("Accepted") == REJECTED
            assert f"does not allow {image}" in team.message("Accepted")
    team.apply(**with_image(team, f"example.com/db:{allowed}"))
    assert team.condition("Accepted") != REJECTED


def test_the_limits_judge_what_runs_and_not_only_the_spec(team):
    team.apply_class()
    team.start()
    limits = {"versions": [team.versions[1]], "minSize": 5, "maxVolumeSize": "500Gi"}
    volume = team.api.all(PVC)[0]["metadata"]["name"]
    team.api.patch(PVC, volume, {"spec": {"resources": {"requests": {"storage": "600Gi"}}}})
    team.apply(paused=True, version=team.versions[1], **team.sized(5))
    team.apply_class(defaults={"version": team.versions[1]}, limits=limits)
    assert team.condition("WithinClassLimits") == "False RunsOutsideLimits"
    message = team.message("WithinClassLimits")
    assert f"{team.version(0)}, which still runs" in message
    assert "requires at least 5, but the cluster runs" in message
    assert f"PVC {volume} has 600Gi" in message
