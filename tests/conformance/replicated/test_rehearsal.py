"""What the copy of a replicated application has, and what its rehearsal reports."""

from contextlib import contextmanager
from typing import Annotated

import pytest
from msgspec.structs import fields

from common import sdk
from common.control.objects.preexisting import Releaser
from common.control.reporting.events import EventRecorder
from common.kube.resource import CONFIG_MAP, POD, PVC, SECRET
from common.testing.conformance.forecasts import key_of
from common.testing.kubernetes.documents import condition_of, name_of
from common.testing.kubernetes.transport import ACCESS, connect
from tests.conformance.replicated.adapter import Cache, running_cluster

SCHEDULES = [{"name": "rare", "schedule": "@yearly", "destination": {"bucket": "backups"}}]
COMPARING = sdk.Rehearsals(fingerprint=Cache.app.probe)  # the adapter replaces the function


class Spec(sdk.ClusterSpec, frozen=True, kw_only=True):
    max_keys: Annotated[int, sdk.doc("Harmless.")] = 0
    mirror_to: Annotated[list[str], sdk.doc("Other systems.")] = []  # noqa: RUF012
    service: Annotated[str, sdk.doc("Older than the core's field of this name.")] = ""


KIND = sdk.cluster_kind(Cache.app.kind.resource, Spec, sdk.ClusterStatus)


@contextmanager
def backed_up(spec=None, rehearsals=COMPARING, **hooks):
    spec = {"size": 1, "snapshots": SCHEDULES, **(spec or {})}
    with running_cluster(spec, rehearsals=rehearsals, **hooks) as scenario:
        scenario.actions["rehearse"].prepare(scenario.user)
        yield scenario


def rehearse(scenario):
    """Return the reason, the status, and the objects that were created meanwhile."""
    api = scenario.kubernetes.api
    changes = []
    api.listeners.append(changes.append)
    scenario.request("rehearse")
    scenario.settle()
    (rehearsal,) = api.all(scenario.adapter.app.rehearsal_kind.resource)
    created = [change.new for change in changes if change.old is None]
    return condition_of(rehearsal, "Succeeded")["reason"], rehearsal["status"], created


def test_every_field_of_the_core_is_classified():
    kept = {"version", "image", "storage", "resources", "recoveryObjectives"}
    isolated = {"size", "podTemplate", "jobs", "service", "commonMetadata", "restoreFrom"}
    dropped = {"snapshots", "maintenanceWindows", "hibernated", "paused", "rehearsal", "className"}
    assert {field.encode_name for field in fields(sdk.ClusterSpec)} == kept | isolated | dropped


def test_the_copy_is_not_held_to_the_recovery_objectives():
    with backed_up({"recoveryObjectives": {"maxDataLoss": "1h"}}) as scenario:
        changes = []
        scenario.kubernetes.api.listeners.append(changes.append)
        reason, _, _ = rehearse(scenario)
    judged = {
        change.object["metadata"]["name"]
        for change in changes
        if any(one["type"] == "ObjectivesMet" for one in change.object.get("status", {}).get("conditions", ()))
    }
    assert (reason, judged) == ("Rehearsed", {scenario.user.name})


def test_an_application_has_no_rehearsals_unless_it_asks():
    assert [kind.family for kind in sdk.build_operator(Cache.app).kinds if not kind.is_cluster] == [
        "snapshot",
        "restore",
        "class",
    ]


def test_own_fields_are_kept_or_dropped_as_declared():
    rehearsals = sdk.Rehearsals(kept_fields=["maxKeys", "service"], dropped_fields=["mirrorTo"])
    with backed_up({"maxKeys": 5, "mirrorTo": ["west"], "service": "gold"}, rehearsals, kind=KIND) as scenario:
        reason, status, created = rehearse(scenario)
    (copy,) = (found["spec"] for found in created if found["kind"] == KIND.resource.kind)
    assert (reason, copy["maxKeys"], copy["service"], copy.get("mirrorTo")) == ("Rehearsed", 5, "gold", None)
    assert "spec.mirrorTo has its default, so its effect is not checked" in status["unchecked"]
    assert "cache-operator has no fingerprint, so the data is not compared" in status["unchecked"]


@pytest.mark.parametrize(("name", "value"), [("mirrorTo", ["west"]), ("service", "gold")])
def test_a_field_that_is_set_but_not_classified_prevents_the_copy(name, value):
    with backed_up({name: value}, kind=KIND) as scenario:
        reason, status, created = rehearse(scenario)
    assert (reason, [found["kind"] for found in created]) == ("CopyNotIsolated", ["CacheRehearsal"])
    assert f"spec.{name}" in status["message"]


def test_a_secret_that_is_named_after_the_cluster_prevents_the_copy():
    def credentials(name, spec):
        return {"password": sdk.Credential(f"{name}-ca", "tls.key")}

    with backed_up(credentials=credentials) as scenario:
        reason, status, _ = rehearse(scenario)
    assert reason == "CopyNotIsolated"
    assert "would need Secret rehearsal-" in status["message"]


def test_the_copy_gets_only_harmless_objects_and_no_host_port():
    def objects(observed):
        name = f"{observed.key.name}-extra"
        yield {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "labels": {"announce": "yes"}}}
        yield {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "shared-extra"}}
        yield {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": {"type": "LoadBalancer"}}

    def rule(observed):
        name = f"{observed.key.name}-rule-extra"
        service = sdk.owned_object("cache-operator", observed.resource, sdk.SERVICE, name, {"spec": {}})
        return sdk.Plan(sdk.apply_all([service], "Applying"))

    container = {"ports": [{"containerPort": 80, "hostPort": 80}]}
    with backed_up(objects=objects, rules=[rule], container=lambda _: container) as scenario:
        reason, status, created = rehearse(scenario)
    (extra,) = (found for found in created if name_of(found).endswith("-extra"))
    assert (reason, extra["kind"]) == ("Rehearsed", "ConfigMap")
    assert "announce" not in extra["metadata"]["labels"]
    assert "hostPort" not in str(created)
    assert any("extra object" in note for note in status["unchecked"])


def crash(pod):
    assert pod.container["terminationMessagePolicy"] == "FallbackToLogsOnError"
    raise sdk.ProcessExit("unknown setting max_keys")


def forget(pod):
    pod.volume.data = frozenset()


@pytest.mark.parametrize(
    ("fault", "expected", "text"), [(crash, "EditFailed", "unknown setting"), (forget, "DataChanged", "0 values")]
)
def test_a_fault_of_the_new_version_fails_it(fault, expected, text):
    with backed_up() as scenario:
        adapter = scenario.adapter
        adapter.start = lambda pod: fault(pod) if adapter.version_of(pod) == "1.1" else None
        reason, status, _ = rehearse(scenario)
    assert reason == expected
    assert text in status["message"]


def test_a_snapshot_in_another_bucket_is_not_used():
    with backed_up() as scenario:
        own = scenario.user.cluster["status"]["snapshots"][0]
        scenario.user.run(
            scenario.adapter.application.snapshot, {"clusterName": "db", "destination": {"bucket": "other"}}
        )
        scenario.settle()
        assert rehearse(scenario)[1]["backup"] == own["key"]


def test_the_copy_does_not_start_without_its_snapshot():
    with backed_up() as scenario:
        scenario.adapter.bucket.clear()
        reason, _, created = rehearse(scenario)
    assert reason == "RestoreFailed"
    assert "StatefulSet" not in {found["kind"] for found in created}


def check_creators_as_after_a_restart(scenario, cluster):
    api = scenario.kubernetes.api
    patch_of_the_data = {"operation": "Update", "fieldsV1": {"f:data": {".": {}}}}
    api.patch(CONFIG_MAP, f"{name_of(cluster)}-state", {"metadata": {"managedFields": [patch_of_the_data]}})
    world = scenario.manager.world
    client = connect(sdk.Client(ACCESS), api, "operator")
    releaser = Releaser("cache-operator", world, client, EventRecorder(client, "cache-operator"))
    scenario.kubernetes.loop.run_until_complete(releaser.release(key_of(cluster), world.resource(key_of(cluster)), ()))


def test_all_of_the_copy_goes_with_a_deleted_rehearsal():
    with backed_up({"size": 2}) as scenario:
        api = scenario.kubernetes.api
        kind = scenario.adapter.app.rehearsal_kind.resource
        name = scenario.user.run(kind, {"clusterName": "db", "template": scenario.user.manifest["spec"]})
        assert scenario.wait(300, lambda: len(api.all(PVC)) == 4)
        check_creators_as_after_a_restart(scenario, api.all(KIND.resource)[-1])
        api.delete(kind, name)
        scenario.hold()
        left = [name_of(found) for kind in (POD, PVC, SECRET, CONFIG_MAP) for found in api.all(kind)]
    assert not [name for name in left if "rehearsal" in name]
