"""With `rehearsal.beforeUpgrade`, no pod gets a new release until its rehearsal has passed."""

import os

import pytest

from common.control.spec import accepted_spec
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.resource import POD, PVC, STATEFUL_SET
from common.testing.conformance.suite import TIMINGS_VARIABLE
from common.testing.kubernetes.documents import at, name_of
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.held_upgrade import running_cluster
from tests.conformance.postgres.adapter import Postgres
from tests.conformance.prom.adapter import Prometheus

ADAPTERS = (Etcd, ElasticsearchAdapter, Prometheus, Postgres)


def by_default(*adapters):
    """The release stage that sets the timings runs every test with every application."""
    return pytest.mark.parametrize("cluster", ADAPTERS if os.environ.get(TIMINGS_VARIABLE) else adapters, indirect=True)


@pytest.fixture
def cluster(request):
    with running_cluster(request.param) as running:
        yield running


@by_default(Etcd)
def test_a_failed_rehearsal_holds_the_edit_while_the_cluster_is_managed(cluster):
    pods = cluster.pod_uids()
    cluster.edit(version=cluster.new, setting="1", option={})
    assert cluster.state() == "RehearsalFailed"
    assert cluster.pod_uids() == pods
    [failed] = cluster.rehearsals()
    assert failed["status"]["message"].rstrip(".") in cluster.condition("UpgradeRehearsed")["message"]
    assert cluster.verdict() == "Rejected"

    cluster.api.delete(POD, cluster.adapter.members()[0].name)
    for action in ("scale-up", "growth", "restart", "snapshot", "pause", "hibernate"):
        cluster.perform(action)
        assert cluster.condition("Accepted")["status"] == "True"
        assert all(pod.ready for pod in cluster.adapter.members())
    assert set(cluster.adapter.mismatches()) == {
        f"{p.name} has version {cluster.old}" for p in cluster.adapter.members()
    }
    assert cluster.started == {(cluster.old, None)}
    assert cluster.rehearsals() == [failed]
    assert not cluster.adapter.claims_ready(cluster.user.cluster)

    cluster.delete_rehearsals()
    cluster.scenario.finish()
    assert cluster.started == {(cluster.old, None), (cluster.new, "1")}
    assert cluster.phases() == ["Succeeded"]
    assert cluster.state() is None


@by_default(Prometheus)
def test_reverting_and_turning_the_option_off_end_the_wait(cluster):
    cluster.edit(version=cluster.new, option={})
    cluster.edit(version=cluster.old)
    cluster.scenario.settle()
    assert cluster.rehearsals() == []
    cluster.edit(version=cluster.new)
    assert cluster.state() == "RehearsalFailed"
    cluster.edit(option={"beforeUpgrade": False})
    cluster.scenario.finish()
    assert cluster.rehearsals() == []
    assert "settled-release" not in str(cluster.user.cluster["metadata"])
    assert "data-release" not in str(cluster.api.all(PVC))


@by_default(*ADAPTERS)
def test_an_image_in_the_pod_template_waits(cluster):
    cluster.edit(image=f"example.com/other:{cluster.new}", option={})
    assert cluster.state() == "RehearsalFailed"
    assert "example.com/other" not in str(cluster.api.all(STATEFUL_SET))


@by_default(Prometheus)
def test_an_invalid_edit_does_not_release_the_upgrade(cluster):
    cluster.edit(version=cluster.new, setting="1", option={})
    cluster.edit(version="not a version")
    assert cluster.condition("Accepted")["status"] == "False"
    assert cluster.started == {(cluster.old, None)}


@pytest.mark.parametrize("had_option", [True, False])
@by_default(Postgres)
def test_a_recreated_resource_does_not_upgrade_its_pvcs(cluster, had_option):
    cluster.retain_pvcs()
    cluster.edit(option={"beforeUpgrade": had_option})
    cluster.api.delete(cluster.user.resource, cluster.user.name)
    cluster.scenario.hold()
    cluster.edit(version=cluster.new, option={})
    assert cluster.condition("Accepted")["reason"] == "UpgradeNotRehearsed"
    assert cluster.adapter.members() == []
    cluster.edit(version=cluster.old, option={"beforeUpgrade": had_option})
    cluster.scenario.finish()
    assert cluster.started == {(cluster.old, None)}


@by_default(Prometheus)
def test_the_rehearsal_precedes_the_window_and_a_further_edit_supersedes_it(cluster):
    cluster.perform("snapshot")
    cluster.scenario.request("close-window")
    cluster.edit(version=cluster.new, setting="1", option={}, seconds=6)
    assert cluster.forecast.restarts
    assert [status.waits_for for status in cluster.forecast.waits] == ["Rehearsal"]
    assert cluster.forecast.unknown == ()
    assert cluster.state() == "Rehearsing"
    assert cluster.verdict() == "Progressing"
    assert {("Rehearsal", ""), ("Upgrade", "Rehearsal")} <= cluster.operations()

    names = {name_of(cluster.rehearsals()[0])}
    for setting in ("2", "3"):
        cluster.edit(setting=setting)
        assert cluster.phases() == ["Succeeded"]
        names.add(name_of(cluster.rehearsals()[0]))
    assert len(names) == 3
    assert cluster.verdict() == "Ready"
    assert ("Upgrade", "ClosedWindow") in cluster.operations()
    assert cluster.started == {(cluster.old, None)}
    cluster.scenario.finish()
    assert cluster.started == {(cluster.old, None), (cluster.new, "3")}


@by_default(Postgres)
def test_an_upgrade_that_has_begun_needs_no_rehearsal(cluster):
    cluster.perform("snapshot")
    cluster.edit(version=cluster.new, option={}, seconds=0)
    assert cluster.scenario.wait(1800, lambda: (cluster.new, None) in cluster.started)
    cluster.delete_rehearsals()
    cluster.scenario.finish()
    assert cluster.rehearsals() == []
    assert cluster.new in at(cluster.user.cluster, "metadata", "annotations", "triad.dev/settled-release")


@by_default(ElasticsearchAdapter)
def test_a_manual_rehearsal_of_the_same_edit_counts(cluster):
    cluster.perform("snapshot")
    name = cluster.rehearse(cluster.new)
    cluster.edit(version=cluster.new, option={})
    cluster.scenario.finish()
    assert list(map(name_of, cluster.rehearsals())) == [name]


@by_default(Postgres)
def test_a_denied_rehearsal_is_reported_until_it_can_be_created(cluster):
    cluster.deny_rehearsals()
    cluster.edit(version=cluster.new, option={})
    assert cluster.state() == "RehearsalUnavailable"
    assert "no rehearsals here" in cluster.condition("UpgradeRehearsed")["message"]
    cluster.perform("snapshot")
    assert cluster.started == {(cluster.old, None)}
    cluster.api.policies.pop()
    cluster.scenario.finish()


@by_default(Postgres)
def test_going_back_from_a_failed_upgrade_is_not_held(cluster):
    cluster.perform("snapshot")
    cluster.fail_new_members()
    cluster.edit(version=cluster.new, option={})
    assert cluster.scenario.wait(900, lambda: cluster.new in map(cluster.adapter.version_of, cluster.adapter.members()))
    cluster.scenario.wait(60)
    cluster.delete_rehearsals()
    cluster.edit(version=cluster.old)
    assert cluster.state() is None
    assert cluster.rehearsals() == []


@by_default(Etcd)
def test_a_restore_keeps_the_previous_version(cluster):
    cluster.perform("snapshot")
    if prepare := cluster.scenario.actions["restore"].prepare:
        prepare(cluster.user)
    cluster.deny_rehearsals()
    cluster.edit(version=cluster.new, option={})
    cluster.perform("restore")
    restore = cluster.api.require(cluster.adapter.application.restore, name_of(cluster.user.runs[-1]))
    assert restore["status"]["phase"] == "Succeeded"
    assert cluster.started == {(cluster.old, None)}


@pytest.mark.parametrize("cluster", [Prometheus], indirect=True)
def test_the_held_spec_survives_an_interruption_between_its_annotation_and_its_digest(cluster, monkeypatch):
    cluster.edit(version=cluster.new, option={})
    patch = Client.merge_patch
    interruptions = []

    async def interrupted(self, resource, namespace, name, body, *subresource):
        written = await patch(self, resource, namespace, name, body, *subresource)
        if at(body, "metadata", "annotations", accepted_spec.ACCEPTED_SPEC_ANNOTATION):
            interruptions.append(body)
            raise Conflict(409, "Changed", "The reconcile ends here")
        return written

    monkeypatch.setattr(Client, "merge_patch", interrupted)
    members = len(cluster.adapter.members())
    cluster.user.manifest["spec"]["replicas"] += 1
    cluster.edit()
    assert interruptions
    assert cluster.condition("Accepted")["status"] == "True"
    assert len(cluster.adapter.members()) > members
    assert cluster.started == {(cluster.old, None)}
