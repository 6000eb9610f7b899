"""What Helm 3 and 4 do to a cluster that was taken over from their release."""

import base64

import pytest

from common.helm.copies import decode_copies
from common.helm.keep import KEEP_ANNOTATIONS
from tests.integration.helm_releases.conftest import KIND
from tests.support.es.charts import NODES, ROLE, one_node_source, write_chart, write_parent_chart
from tests.support.es.sources import make

pytestmark = pytest.mark.timeout(600)
with_both_helms = pytest.mark.parametrize("takeover", ["helm3", "helm"], indirect=True)
RUNNING = ("Pod", "PersistentVolumeClaim")
EVERYTHING = (*RUNNING, "StatefulSet", "Service", "ServiceAccount")
NEEDED = (("ConfigMap", "words"), ("Secret", f"{NODES}-certs"), ("Secret", f"{NODES}-credentials"))


def install(takeover, folder, write=write_chart, service_type="NodePort"):
    source = one_node_source(takeover.namespace)
    source.get("Service", NODES)["spec"]["type"] = service_type
    chart = write(folder / "chart", source.objects)
    takeover.helm("install", "search", chart)
    return chart


def state(takeover):
    contents = [takeover.all(kind).get(name, {}).get("data") for kind, name in NEEDED]
    templates = [found["spec"]["template"] for found in takeover.all("StatefulSet").values()]
    return takeover.uids(*RUNNING), takeover.pod_owners(), takeover.addresses(), contents, templates


def copies(takeover):
    data = takeover.all("Secret")["search-es-helm-copies"]["data"]
    return decode_copies({key: base64.b64decode(value) for key, value in data.items()}).objects


def await_recovery(takeover, before):
    takeover.until(lambda: not copies(takeover) and takeover.uids("StatefulSet") and state(takeover) == before)
    assert takeover.all("ServiceAccount")[NODES]["metadata"]["annotations"].items() >= ROLE.items()


@with_both_helms
def test_an_uninstall_stops_no_pod_and_changes_no_address(takeover, tmp_path):
    install(takeover, tmp_path)
    takeover.start()
    assert f"Run `helm uninstall -n {takeover.namespace} search`" in takeover.advice()
    before = state(takeover)
    takeover.helm("uninstall", "search")
    await_recovery(takeover, before)
    takeover.until(lambda: takeover.advice().startswith("Committed"))

    old = takeover.uids("Pod")
    takeover.cluster.delete("v1", "Pod", takeover.namespace, f"{NODES}-0")
    takeover.until(lambda: takeover.uids("Pod") - old)


def test_pods_and_volumes_survive_without_the_operator_and_without_spec_takeover(takeover, tmp_path):
    install(takeover, tmp_path)
    takeover.start(when_deleted="Delete")
    takeover.edit(spec={"takeover": None})
    takeover.until(lambda: takeover.all(KIND)["search"]["status"]["observedGeneration"] == 2)
    assert takeover.advice().startswith("HelmReleaseExists")
    before = state(takeover)
    takeover.operator.stop()
    takeover.helm("uninstall", "search", "--cascade=foreground", "--keep-history")
    takeover.until(lambda: takeover.pod_owners() == {(KIND,)})
    takeover.operator.start()
    await_recovery(takeover, before)
    takeover.until(lambda: not takeover.advice())
    assert takeover.all("StatefulSet")[NODES]["spec"]["persistentVolumeClaimRetentionPolicy"]["whenDeleted"] == "Delete"


@with_both_helms
def test_the_parent_chart_is_upgraded_rolled_back_and_loses_its_subchart(takeover, tmp_path):
    chart = install(takeover, tmp_path, write_parent_chart)
    takeover.start()
    assert "Disable the subchart elasticsearch in release search" in takeover.advice()
    before = state(takeover)
    uids = takeover.uids(*EVERYTHING)
    for command in (("upgrade", "search", chart), ("rollback", "search", "1")):
        takeover.helm(*command, succeeds=False)
        takeover.until(lambda: state(takeover) == before and list(takeover.all("PodDisruptionBudget")) == ["search-es"])
    takeover.helm("upgrade", "search", chart, "--set=elasticsearch.enabled=false")
    await_recovery(takeover, before)
    assert takeover.uids(*EVERYTHING) == uids
    assert "shop" in takeover.all("ConfigMap")

    # Even a failed rollback puts the StatefulSet back into the newest record.
    takeover.helm("rollback", "search", "1", succeeds=False)
    takeover.until(lambda: copies(takeover))
    takeover.helm("uninstall", "search")
    await_recovery(takeover, before)


@with_both_helms
def test_an_empty_chart_keeps_a_load_balancer(takeover, tmp_path):
    install(takeover, tmp_path, service_type="LoadBalancer")
    takeover.start()
    assert f"external address of Service {NODES}" in takeover.advice()
    uids = takeover.uids(*EVERYTHING)
    takeover.helm("upgrade", "search", write_chart(tmp_path / "empty", []))
    takeover.helm("uninstall", "search", "--wait")
    assert takeover.uids(*EVERYTHING) == uids


def test_an_uninstall_before_the_commit_loses_nothing(takeover, tmp_path):
    install(takeover, tmp_path)
    takeover.start(committed=False)
    assert KEEP_ANNOTATIONS.keys().isdisjoint(takeover.all("Service")[NODES]["metadata"]["annotations"])
    before = state(takeover)
    takeover.helm("uninstall", "search")
    await_recovery(takeover, before)


def test_a_stateful_set_that_the_chart_created_again_is_reported(takeover, tmp_path):
    chart = install(takeover, tmp_path)
    takeover.start()
    volumes = takeover.uids("PersistentVolumeClaim")
    takeover.operator.stop()
    takeover.helm("uninstall", "search")
    takeover.helm("install", "search", chart)
    takeover.operator.start()
    takeover.until(lambda: "--cascade=orphan" in takeover.advice())
    takeover.until(lambda: takeover.condition("Ready").startswith("NameTaken"))

    path = takeover.cluster.path("apps/v1", "StatefulSet", takeover.namespace, NODES)
    takeover.cluster.request("DELETE", path, {"propagationPolicy": "Orphan"})
    takeover.until(lambda: "is final" in takeover.advice())
    for pod in takeover.cluster.pods(takeover.namespace, "!triad.dev/kind"):
        takeover.cluster.delete("v1", "Pod", takeover.namespace, pod["metadata"]["name"])
    takeover.until(lambda: takeover.pod_owners() == {(KIND, "StatefulSet")})
    assert takeover.uids("PersistentVolumeClaim") == volumes


def test_a_service_whose_address_was_taken_gets_another(takeover, tmp_path):
    install(takeover, tmp_path, service_type="ClusterIP")
    takeover.start()
    spec = {"clusterIP": takeover.addresses()[NODES][0], "ports": [{"port": 80}]}
    takeover.operator.stop()
    takeover.helm("uninstall", "search")
    takeover.cluster.apply(make("Service", "other", {}, spec=spec), takeover.namespace)
    takeover.operator.start()
    takeover.until(lambda: NODES in takeover.all("Service"))
    takeover.until(lambda: any(spec["clusterIP"] in event["message"] for event in takeover.all("Event").values()))


def test_a_release_without_a_record_is_guarded_until_the_user_says_that_it_is_gone(takeover):
    for found in one_node_source(takeover.namespace).objects:
        takeover.cluster.apply(found, takeover.namespace)
    takeover.start()
    assert "has no record" in takeover.advice()
    for kind, name in (*NEEDED, ("Service", NODES), ("ServiceAccount", NODES), ("StatefulSet", NODES)):
        assert takeover.all(kind)[name]["metadata"]["annotations"].items() >= KEEP_ANNOTATIONS.items()
    assert "annotations" not in takeover.all("ConfigMap")[f"{NODES}-config"]["metadata"]
    takeover.edit(metadata={"annotations": {"triad.dev/helm-release-removed": "true"}})
    takeover.until(lambda: not copies(takeover))
