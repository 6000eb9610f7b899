"""A cluster takes its spec from a class, in the same way in every application."""

import json

from common.keys import core_keys, user_keys
from common.kube.resource import NAMESPACE, PVC
from common.resources.decode import decode
from common.testing.kubernetes.documents import copied
from tests.conformance.classes.team import CLASS


def test_a_cluster_waits_for_its_class_and_for_its_namespace_to_be_selected(team):
    team.apply()
    assert team.condition("Accepted") == "False ClassNotFound"
    assert f"{team.class_kind.resource.kind} {CLASS} does not exist" in team.message("Accepted")

    team.apply_class(defaults={"misspelled": 3})
    assert team.condition("Accepted") == "False ClassInvalid"

    team.apply_class(namespaceSelector={"matchLabels": {"tier": "gold"}})
    assert team.condition("Accepted") == "False NamespaceNotSelected"
    assert not team.has_objects

    team.api.apply(
        {"apiVersion": "v1", "kind": NAMESPACE.kind, "metadata": {"name": "default", "labels": {"tier": "gold"}}},
        "platform",
    )
    team.scenario.settle()
    assert team.condition("ClassApplied") == "True RevisionCurrent"
    assert team.user.cluster.get("spec") == team.manifest().get("spec")


def test_a_new_revision_is_an_edit_of_a_manifest_that_is_only_a_name(team):
    team.apply_class(default=True)
    team.start(None)
    first = team.record.revision
    team.forecast(version=team.versions[1])
    team.apply_class(defaults={"version": team.versions[1]}, default=True)
    team.settle_at(version=team.versions[1])

    assert team.running_versions == {team.version(1)}
    assert first != team.record.revision
    assert team.record.revision in team.message("ClassApplied")
    assert "spec" not in team.user.cluster
    team.scenario.oracle.check_data()


def test_the_value_of_the_user_wins_and_nothing_that_happens_to_the_class_changes_the_cluster(team):
    team.apply_class(defaults={"version": team.versions[1]})
    team.start(version=team.versions[0])
    pods = team.pod_uids
    record = team.record
    assert team.running_versions == {team.version(0)}

    team.apply_class(defaults={"version": 3})
    assert team.condition("ClassApplied") == "False ClassInvalid"
    team.apply_class(defaults=team.sized(1), namespaceSelector={"matchLabels": {"kubernetes.io/metadata.name": "b"}})
    assert team.condition("ClassApplied") == "False NamespaceNotSelected"
    team.delete_class()
    assert team.condition("ClassApplied") == "False ClassNotFound"

    assert team.is_managed()
    assert (team.condition("Accepted"), team.pod_uids, team.record) == ("True Valid", pods, record)


def test_a_running_cluster_gets_only_the_class_that_it_asks_for(team):
    team.start(None, **team.whole_spec)
    pods = team.pod_uids
    team.apply_class(default=True)
    team.apply_class("other")
    assert team.record is None

    team.apply("missing", **team.whole_spec)
    assert team.condition("Accepted") == "False ClassNotFound"
    assert team.is_managed()

    team.apply(CLASS)
    assert (team.condition("Accepted"), team.record.name) == ("True Valid", CLASS)
    team.apply("other")
    assert team.record.name == "other"
    team.apply(None)
    assert (team.condition("Accepted"), team.record.name) == ("True Valid", "other")

    team.apply("", **team.whole_spec)
    team.scenario.hold()
    assert (team.record, team.condition("ClassApplied"), team.pod_uids) == (None, None, pods)
    for found in (team.user.cluster, *team.api.all(PVC)):
        assert core_keys.CLASS_ORIGIN not in found["metadata"]["annotations"]


def test_a_rejected_revision_leaves_the_cluster_managed_until_it_is_reverted(team):
    team.apply_class()
    team.start()
    pods = team.pod_uids
    team.apply_class(defaults=team.sized(1), limits={"minSize": 2})
    assert team.condition("ClassApplied") == "Unknown SpecNotAccepted"
    assert team.is_managed()

    team.apply_class()
    team.scenario.settle()
    assert (team.condition("Accepted"), team.pod_uids) == ("True Valid", pods)


def test_a_recreated_cluster_finds_its_class_and_starts_on_the_version_of_its_data(team):
    team.apply_class(default=True)
    team.start(None)
    team.api.delete(team.kind.resource, team.user.name)
    team.scenario.adapter.acknowledged.clear()
    team.scenario.wait(120)
    team.apply_class(defaults={"version": team.versions[1]})

    team.apply(None)
    team.scenario.wait(60, lambda: team.running_versions)
    assert (team.record.name, team.record.revision) == (CLASS, "")
    assert team.running_versions == {team.version(0)}

    team.forecast(version=team.versions[1])
    team.settle_at(version=team.versions[1])
    assert team.condition("ClassApplied") == "True RevisionCurrent"


def test_an_export_without_its_status_asks_for_the_class_that_it_had(team):
    team.apply_class(default=True)
    team.start(None)
    exported = copied(team.user.cluster)
    team.api.delete(team.kind.resource, team.user.name, propagation="Orphan")
    team.delete_class()
    pods = team.pod_uids

    metadata = {"name": team.user.name, "annotations": exported["metadata"]["annotations"]}
    team.api.create({"apiVersion": exported["apiVersion"], "kind": exported["kind"], "metadata": metadata})
    team.scenario.wait(30)
    assert team.condition("Accepted") == "False ClassNotFound"

    team.apply_class()
    team.scenario.settle()
    assert (team.record.name, team.pod_uids) == (CLASS, pods)


def test_a_version_of_the_class_waits_for_its_rehearsal_on_a_copy_without_a_class(team):
    option = {"beforeUpgrade": True}
    defaults = {"rehearsal": option}
    if team.name == "prometheus":
        defaults = {"metadata": {"annotations": {user_keys.REHEARSAL: json.dumps(option)}}}
    team.apply_class(defaults=defaults, default=True)
    team.start(**({"snapshots": team.schedules} if team.schedules else {}))
    team.scenario.request("snapshot")
    team.scenario.settle()
    copies = []
    team.api.listeners.append(lambda change: change.resource == team.kind.resource and copies.append(change.object))

    team.forecast(version=team.versions[1])
    team.apply_class(defaults=defaults | {"version": team.versions[1]}, default=True)
    assert team.scenario.wait(600, lambda: team.condition("UpgradeRehearsed"))
    assert team.running_versions == {team.version(0)}
    team.settle_at(version=team.versions[1])

    copies = [decode(team.kind, found) for found in copies if found["metadata"]["name"] != team.user.name]
    assert copies
    assert {(copy.class_name, copy.class_record) for copy in copies} == {(None, None)}
