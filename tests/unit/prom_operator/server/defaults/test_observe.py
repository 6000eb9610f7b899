"""Which servers get the safe defaults, and what their StatefulSets then look like."""

import pytest

from common.control.spec import accepted_spec
from common.kube.errors import Forbidden
from common.kube.lookup import Lookup
from common.kube.resource import PVC, STATEFUL_SET, STORAGE_CLASS
from common.testing.kubernetes.documents import merged
from prom_operator.api.safe_defaults import ANNOTATION, default_storage
from tests.support.kube.in_memory import client_of, new_api, put
from tests.support.prom.deployed import SPECS, STORAGE, Deployed, condition
from tests.support.prom.handover import AdoptedCluster
from tests.support.prom.observations import NAMESPACE, Cluster, applied, prometheus, resource
from tests.support.prom.operations import request_snapshot

ALL = "availability,volume,retention"
every_kind = pytest.mark.parametrize("kind", SPECS)


def api_server(default_class="standard", provisioner="csi", pvc=None, over_quota=False):
    """Return a client of an API server whose admission gives a new PVC the default class."""

    def admit(new):
        if over_quota:
            raise Forbidden(403, "Forbidden", "exceeded quota")
        return merged(new, {"spec": {"storageClassName": default_class}})

    api = new_api(NAMESPACE)
    put(api, STORAGE_CLASS, {"metadata": {"name": "standard"}, "provisioner": provisioner})
    if pvc:
        put(api, PVC, {"metadata": {"name": pvc, "namespace": NAMESPACE}, "spec": {}})
    api.policies.append(admit)
    return client_of(api)


def stateful_set(plan):
    (found,) = (item for item in applied(plan) if item["kind"] == "StatefulSet")
    return found["spec"]


def new(kind="Prometheus", api=None, **spec):
    cluster = Cluster(resource(kind, "p", {**SPECS[kind], "replicas": 2, **spec}))
    cluster.world.lookup = Lookup(api or api_server())
    return cluster.plan(kind=kind)


@pytest.mark.parametrize(
    ("kind", "size", "warm_up"),
    [
        ("Prometheus", "10Gi", 40),
        ("PrometheusAgent", "10Gi", 40),
        ("Alertmanager", "1Gi", 60),
        ("ThanosRuler", "10Gi", 25),
    ],
)
def test_a_new_server_is_spread_and_persistent(kind, size, warm_up):
    plan = new(kind)
    spec = stateful_set(plan)
    (claim,) = spec["volumeClaimTemplates"]
    assert claim["spec"] == {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}
    assert claim["metadata"]["annotations"][ANNOTATION] == plan.annotations[ANNOTATION] == ALL
    anti_affinity = spec["template"]["spec"]["affinity"]["podAntiAffinity"]
    (preferred,) = anti_affinity.pop("preferredDuringSchedulingIgnoredDuringExecution")
    assert (preferred["podAffinityTerm"]["labelSelector"], anti_affinity) == (spec["selector"], {})
    assert spec["minReadySeconds"] == warm_up


def test_the_users_placement_and_pace_win():
    required = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": []}}
    spec = stateful_set(new(affinity=required, minReadySeconds=0))
    assert (spec["template"]["spec"]["affinity"], spec["minReadySeconds"]) == (required, 0)
    spread = [{"topologyKey": "zone", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}]
    assert "affinity" not in stateful_set(new(topologySpreadConstraints=spread))["template"]["spec"]
    on_nodes = stateful_set(new(affinity={"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": []}}))
    assert on_nodes["template"]["spec"]["affinity"].keys() == {"nodeAffinity", "podAntiAffinity"}


def test_a_ready_pod_is_available_during_its_warm_up():
    world = Deployed()
    world.change_stateful_set(status={"availableReplicas": 0})
    assert condition(world.next_plan(), "Available").status == "True"


@pytest.mark.parametrize(
    "spec",
    [
        {"storage": {"emptyDir": {}}},
        {"volumes": [{"name": "prometheus-p-db", "hostPath": {"path": "/data"}}]},
        {"volumeMounts": [{"name": "mine", "mountPath": "/prometheus/"}]},
    ],
)
def test_the_users_volume_wins(spec):
    plan = new(**spec)
    assert "volumeClaimTemplates" not in stateful_set(plan)
    assert "StoragePersistent" not in [found.type for found in plan.conditions]


@pytest.mark.parametrize(
    "api",
    [
        api_server(default_class=""),
        api_server(over_quota=True),
        api_server(provisioner="kubernetes.io/no-provisioner"),
        api_server(pvc="prometheus-p-db-prometheus-p-0"),
    ],
    ids=["no default class", "quota", "no provisioner", "the user's PVC"],
)
def test_a_server_that_cannot_get_the_default_volume_starts_and_says_so(api):
    plan = new(api=api)
    assert {"name": "prometheus-p-db", "emptyDir": {}} in stateful_set(plan)["template"]["spec"]["volumes"]
    assert condition(plan, "StoragePersistent").reason == "NoDefaultVolume"


def test_the_default_volume_is_writable_under_the_users_security_context():
    pod = stateful_set(new(securityContext={"runAsUser": 5}))["template"]["spec"]
    assert pod["securityContext"] == {"runAsUser": 5, "fsGroup": 2000}


def test_a_default_class_that_appears_later_changes_nothing():
    cluster = Cluster(prometheus())
    cluster.world.lookup = Lookup(api_server(default_class=""))
    before = stateful_set(cluster.settle())
    cluster.world.lookup = Lookup(api_server())
    assert stateful_set(cluster.plan()) == before


@every_kind
@pytest.mark.parametrize("evidence", ["StatefulSet", "pods", "accepted spec"])
def test_a_server_of_an_earlier_release_keeps_what_it_has(kind, evidence):
    world = Deployed(kind, annotations={ANNOTATION: "none"})
    for pvc in world.pvcs.values():
        world.remove_pvc(pvc["metadata"]["name"])
    world.annotations = {}
    if evidence != "StatefulSet":
        world.orphan_pods()
    if evidence == "accepted spec":
        for pod in world.pods:
            world.remove_pod(pod)
    world.edit(storage=None)
    if evidence == "accepted spec":
        world.accept()
    assert (accepted_spec.ACCEPTED_SPEC_ANNOTATION in world.annotations) == (evidence == "accepted spec")
    assert world.next_plan().annotations[ANNOTATION] == "none"
    world.annotate({ANNOTATION: "none"})
    world.orphan_pods()
    spec = stateful_set(world.edit(logLevel="debug"))
    assert ("volumeClaimTemplates" in spec, "affinity" in spec["template"]["spec"]) == (False, False)


def test_the_stateful_set_of_prometheus_operator_overrules_the_record():
    cluster = AdoptedCluster("Prometheus", SPECS["Prometheus"])
    cluster.reconcile()
    (found,) = cluster.world.custom["Prometheus.monitoring.coreos.com"].all()
    manifest = prometheus("x", **SPECS["Prometheus"])
    manifest["metadata"] |= {"annotations": {ANNOTATION: ALL}, "generation": found.metadata.generation}
    cluster.put({**manifest, "status": found.status})
    plan = cluster.plan("x")
    assert (plan.annotations[ANNOTATION], condition(plan, "Reconciled").reason) == ("none", "PodsKept")


@every_kind
def test_a_server_that_is_recreated_finds_its_default_volumes(kind):
    world = Deployed(kind, storage=None)
    world.world.store(STATEFUL_SET).discard(NAMESPACE, world.name)
    for pod in world.pods:
        world.remove_pod(pod)
    world.world.lookup = Lookup(api_server(default_class=""))
    assert stateful_set(world.next_plan()) == world.stateful_sets[world.name]["spec"]


def test_removing_storage_does_not_shrink_the_volumes_to_the_default():
    world = Deployed(storage=STORAGE)
    assert world.edit(storage=None).annotations[ANNOTATION] == "availability,retention"


def test_other_readers_of_the_spec_see_the_default_volume():
    world = Deployed(storage=None)
    world.annotate(dict(world.next_plan().annotations))
    server = world.world.resource(world.key)
    assert accepted_spec.fields_in_effect(server)["storage"] == default_storage("10Gi")
    (job,) = applied(request_snapshot(world))
    assert "prometheus-x-db-prometheus-x-" in str(job["spec"]["template"]["spec"]["volumes"])
