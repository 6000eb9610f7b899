"""Version changes that coincide with another edit, or with the deletion of the cluster's objects."""

import pytest
from msgspec.structs import replace

from etcd_operator.analyze import analyze
from etcd_operator.backup.observation import ObservedSnapshotJob
from etcd_operator.cluster.state import decode_record
from tests.support.etcd.observations import applied, cluster, new, next_actions
from tests.unit.etcd_operator.upgrade.test_rules import DOWN, image
from tests.unit.etcd_operator.upgrade.test_rules_snapshot import FIRST, jobs, with_runs


def test_outdated_pods_restart_only_with_the_downgrade():
    assert next_actions(cluster(outdated="abc", **DOWN)) == ["EnableDowngrade 3.5"]
    assert next_actions(cluster(outdated="abc", job="3.5", **DOWN)) == []
    converted = cluster(outdated="abc", job="3.5", spoken="3.5", form="3.5", **DOWN)
    assert image(converted) == "3.5.35"


def test_outdated_pods_wait_for_the_snapshot_until_it_fails():
    assert (jobs(with_runs(outdated="abc")), next_actions(with_runs(outdated="abc"))) == ([FIRST], [])
    failed = ObservedSnapshotJob(name=FIRST, started=1.0, ended=2.0, reason="BucketMissing")
    assert next_actions(with_runs(failed, now=3.0, outdated="abc")) == ["RestartMember db-2"]


def test_member_that_is_down_gets_the_new_template_during_a_downgrade():
    assert next_actions(cluster(outdated="abc", down="b", job="3.5", **DOWN)) == ["RestartMember db-1"]


def annotated(observed, source):
    return replace(
        observed, meta=replace(observed.meta, annotations={k: v for k, v in analyze(source).annotations.items() if v})
    )


@pytest.mark.parametrize("refused", ["3.7.3", "3.4.23"])
def test_refused_version_does_not_start_when_only_the_pvcs_are_left(refused):
    running = cluster(made="3.5.35", version=refused)
    running = replace(running, stateful_set=replace(running.stateful_set, image="mirror.example/etcd:v3.5.35"))
    left = replace(cluster(version=refused, known=False), stateful_set=None, record=None, pods=())
    left = annotated(left, running)
    template = applied(left, "StatefulSet")["spec"]["template"]["spec"]
    assert template["containers"][0]["image"] == "mirror.example/etcd:v3.5.35"
    interrupted = replace(left, record=decode_record(applied(left, "ConfigMap")["data"]))
    assert image(interrupted) == "3.5.35"


def test_new_cluster_from_an_exported_resource_starts_with_its_spec():
    assert image(annotated(new(version="3.7.3"), cluster(made="3.5.35", version="3.5.35"))) == "3.7.3"
