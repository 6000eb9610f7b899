"""A new resource gets the default versions, and any other keeps those that it runs."""

import pytest

from common.control.plan import Delete
from common.kube.resource import POD, STATEFUL_SET
from common.resources.crd import build_crd
from prom_operator.server.defaults.versions import SIDECAR, VERSIONS_ANNOTATION, container_version
from prom_operator.server.names import AGENT, SERVER
from prom_operator.server.observation import ADOPTION_ANNOTATION, VERSION_LABEL
from tests.support.prom.deployed import SPECS, Deployed, actions
from tests.support.prom.handover import AdoptedCluster
from tests.support.prom.observations import NAMESPACE, applied, parsed_config

DEFAULTS = {"Prometheus": "v3.14.0", "PrometheusAgent": "v3.14.0", "Alertmanager": "v0.34.2", "ThanosRuler": "v0.42.5"}
OF_0_1_0 = {"Prometheus": "v3.5.0", "PrometheusAgent": "v3.5.0", "Alertmanager": "v0.28.1", "ThanosRuler": "v0.39.2"}
OTHER = {"Prometheus": "v3.2.1", "PrometheusAgent": "v2.55.1", "Alertmanager": "v0.27.0", "ThanosRuler": "v0.37.2"}
STATUS_OF_0_1_0 = {"conditions": [{"type": "ConfigurationComplete", "status": "True"}]}
every_kind = pytest.mark.parametrize("kind", SPECS)


def stateful_sets(plan):
    successors = (item.successor for item in actions(plan, Delete))
    return [item for item in (*applied(plan), *successors) if item and item["kind"] == "StatefulSet"]


def tags(plan, container=None):
    """Return the tags of a container in the StatefulSets that the plan creates; by default, of the first one."""
    pods = (item["spec"]["template"]["spec"]["containers"] for item in stateful_sets(plan))
    return {next(c for c in pod if container in (None, c["name"]))["image"].rpartition(":")[2] for pod in pods}


def record(world):
    """Write the plan's annotations, as the core does."""
    annotations = world.annotations | dict(world.next_plan().annotations)
    world.annotations = {name: value for name, value in annotations.items() if value is not None}
    world.write_resource()


def lose(world, *resources):
    for resource in resources:
        for item in world.world.owned(world.key, resource):
            world.world.store(resource).discard(NAMESPACE, item.metadata.name)


def running(kind="Prometheus", **spec):
    """Return a resource that runs a version that is no default, after its manifest was applied without it."""
    world = Deployed(kind, **{"version": OTHER[kind], **spec})
    del world.spec["version"]
    world.edit()
    return world


@every_kind
def test_new_resource_gets_the_default(kind):
    assert tags(Deployed(kind).next_plan()) == {DEFAULTS[kind]}


@pytest.mark.parametrize("names", [SERVER, AGENT], ids=["server", "agent"])
def test_api_server_fills_in_no_version(names):
    (version,) = build_crd([names.kind])["spec"]["versions"]
    assert "default" not in version["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]["version"]


@every_kind
def test_removing_the_version_changes_no_object(kind):
    assert applied(running(kind).next_plan()) == applied(Deployed(kind, version=OTHER[kind]).next_plan())


@every_kind
@pytest.mark.parametrize("edit", [{"logLevel": "debug"}, {"replicas": 0}, {"serviceName": "other"}], ids=str)
def test_version_survives_an_edit(kind, edit):
    assert tags(running(kind).edit(**edit)) == {OTHER[kind]}


def test_new_shard_gets_the_running_version():
    plan = running().edit(shards=2)
    assert (len(stateful_sets(plan)), tags(plan)) == (2, {"v3.2.1"})


def test_configuration_is_generated_for_the_running_version():
    assert "storage" in parsed_config(Deployed().next_plan(), "x")
    assert "storage" not in parsed_config(running().next_plan(), "x")


@every_kind
def test_orphaned_pods_tell_the_version(kind):
    world = running(kind)
    world.orphan_pods()
    assert tags(world.next_plan()) == {OTHER[kind]}


@every_kind
def test_record_tells_the_version_without_pods_and_status(kind):
    """As after an import, or while a StatefulSet without replicas is recreated."""
    world = running(kind)
    record(world)
    lose(world, STATEFUL_SET, POD)
    assert tags(world.next_plan()) == {OTHER[kind]}


@every_kind
def test_resource_of_0_1_0_without_pods_keeps_the_default_of_that_release(kind):
    world = Deployed(kind)
    lose(world, STATEFUL_SET, POD)
    world.status = STATUS_OF_0_1_0
    assert tags(world.edit()) == {OF_0_1_0[kind]}


def test_last_accepted_spec_tells_the_version_without_pods():
    world = Deployed(version="v3.2.1")
    world.status = STATUS_OF_0_1_0
    world.accept()
    lose(world, STATEFUL_SET, POD)
    del world.spec["version"]
    assert tags(world.edit()) == {"v3.2.1"}


@pytest.mark.parametrize("value", ["prometheus=v3.14.0", "prometheus=latest", "nonsense"])
def test_what_runs_overrules_an_outdated_record(value):
    world = running()
    world.annotations = {VERSIONS_ANNOTATION: value}
    plan = world.edit()
    assert (tags(plan), plan.annotations[VERSIONS_ANNOTATION]) == ({"v3.2.1"}, "prometheus=v3.2.1")


def test_named_version_wins_and_removes_the_record():
    world = running()
    record(world)
    plan = world.edit(version="v3.14.0")
    assert (tags(plan), plan.annotations[VERSIONS_ANNOTATION]) == ({"v3.14.0"}, None)


def test_interrupted_upgrade_continues_while_its_first_shard_is_recreated():
    world = Deployed(version="v3.2.1", shards=2)
    (first,) = stateful_sets(world.edit(version="v3.4.0"))
    world.change_stateful_set(annotations=first["metadata"]["annotations"], spec=first["spec"])
    del world.spec["version"]
    world.edit()
    record(world)
    assert world.annotations[VERSIONS_ANNOTATION] == "prometheus=v3.4.0"
    world.orphan_pods()  # none of which has restarted yet
    assert tags(world.next_plan()) == {"v3.4.0"}


def test_retained_shard_does_not_undo_a_downgrade():
    world = Deployed(version="v3.4.0", shards=2, shardRetentionPolicy={"whenScaled": "Retain"})
    (first,) = stateful_sets(world.edit(version="v3.2.1", shards=1))
    world.change_stateful_set(annotations=first["metadata"]["annotations"], spec=first["spec"])
    del world.spec["version"]
    assert tags(world.edit()) == {"v3.2.1"}


def test_sidecar_keeps_its_version_and_a_new_one_gets_the_default():
    world = Deployed(thanos={"version": "v0.37.2"})
    assert tags(world.edit(thanos={}), SIDECAR) == {"v0.37.2"}
    record(world)
    lose(world, STATEFUL_SET, POD)
    assert tags(world.next_plan(), SIDECAR) == {"v0.37.2"}
    assert tags(running().edit(thanos={}), SIDECAR) == {"v0.42.5"}


@pytest.mark.parametrize(
    "spec", [{"image": "example.com/own:v2.53.0"}, {"thanos": {"image": "example.com/own:v0.28.0"}}]
)
def test_own_image_does_not_change_the_version_after_the_first_reconcile(spec):
    world = Deployed(**spec)
    created = world.stateful_sets[world.name]
    world.annotations = {VERSIONS_ANNOTATION: "prometheus=v3.14.0,thanos-sidecar=v0.42.5"}
    (desired,) = stateful_sets(world.edit())
    assert desired["spec"] == created["spec"]


@pytest.mark.parametrize(
    ("image", "declared", "version"),
    [
        ("quay.io/prometheus/prometheus:v3.6.0-rc.1", "3.6.0", "v3.6.0-rc.1"),
        ("example.com:5000/prometheus:v3.6.0@sha256:abc", "", "v3.6.0"),
        ("example.com/own:1.2.3", "3.5.0", "v3.5.0"),
        ("example.com:5000/own", "3.5.0", "v3.5.0"),
        ("example.com/own:latest", "stable", ""),
    ],
)
def test_container_version(image, declared, version):
    assert container_version(image, declared) == version


def adopted(kind, **spec):
    """Return a resource without a version, for which prometheus-operator started one that is no default of ours."""
    world = AdoptedCluster(kind, {**SPECS[kind], "version": OTHER[kind], **spec})
    del world.spec["version"]
    world.edit_under_upstream()
    return world


@pytest.mark.parametrize("kind", ["Prometheus", "Alertmanager", "ThanosRuler"])
@pytest.mark.parametrize("spec", [{}, {"podMetadata": {"labels": {VERSION_LABEL: "1.0.0"}}}], ids=["", "own label"])
def test_adopted_pods_are_replaced_with_their_version(kind, spec):
    world = adopted(kind, **spec)
    world.reconcile()
    assert world.adopted()
    world.edit(logLevel="debug")
    assert tags(world.reconcile()) == {OTHER[kind]}


@pytest.mark.parametrize(("reported_generation", "kept"), [(2, True), (1, False)], ids=["unchanged", "edited"])
def test_pods_that_0_1_0_adopted_with_another_default_are_kept(reported_generation, kept):
    world = adopted("Prometheus")
    live = world.live["StatefulSet", "prometheus-x"]
    live["metadata"]["annotations"][ADOPTION_ANNOTATION] = "2 0123456789abcdef"
    world.write(live)
    reconciled = {
        "type": "Reconciled",
        "status": "True",
        "reason": "PodsKept",
        "observedGeneration": reported_generation,
    }
    world.report({"conditions": [reconciled, *STATUS_OF_0_1_0["conditions"]]})
    world.reconcile()
    assert bool(world.adopted()) == kept
