"""`triad plan` against an API server on which no operator runs."""

import json

import yaml

from common.cli.applications import applications
from tests.support.cli import Triad

OURS = "data.triad.dev/v1"
MONITORING = "monitoring.coreos.com/v1"
PASSWORD = "correct-horse-battery"


def manifest(api_version, kind, name, spec, **metadata):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **metadata}, "spec": spec}


def etcd(name="db", **spec):
    return manifest(OURS, "EtcdCluster", name, {"size": 3, "version": "3.6.16", **spec})


def secret(name, **data):
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": data}


def text(*manifests):
    return yaml.safe_dump_all(manifests, sort_keys=False)


def by_name(plan):
    return {f"{entry['kind']}/{entry['name']}": entry for entry in plan["resources"]}


def versions(cluster, namespace):
    """Return the resourceVersion of every object of a kind that an operator knows."""
    operators = [application.operator() for application in applications()]
    resources = {item.resource for o in operators for item in (*o.kinds, *o.watches) if item.resource.namespaced}
    lists = {resource.path(namespace) for resource in resources}
    items = ((path, item["metadata"]) for path in lists for item in json.loads(cluster.request("GET", path))["items"])
    return {(path, m["name"]): m["resourceVersion"] for path, m in items if m["name"] != "kube-root-ca.crt"}


def test_plan_writes_nothing_and_shows_no_credentials(cluster, namespace, triad):
    def legacy(key):
        snapshot = {"repo-authentication": {"access-key": key, "secret-key": key}, "authentication": {"password": key}}
        spec = {"master-node-replicas": 1, "data-node-replicas": 1, "data-volume-size": "1Gi", "snapshot": snapshot}
        return manifest("enterprises.upmc.com/v1", "ElasticsearchCluster", "old", spec)

    for existing in (etcd(), legacy(f"old-{PASSWORD}"), secret("s", password=f"old-{PASSWORD}")):
        cluster.apply(existing, namespace)
    hostile = {"metadata": {"annotations": {"note": "\x1b[2J[bold]x"}}}
    manifests = text(
        etcd(size=5, podTemplate=hostile),
        legacy(PASSWORD),
        secret("s", password=PASSWORD),
        secret("new", password=PASSWORD),
        manifest(MONITORING, "Prometheus", "p", {"replicas": 2}),
        manifest(MONITORING, "Alertmanager", "a", {}),
        manifest("apps/v1", "Deployment", "foreign", {}),
    )
    before = versions(cluster, namespace)
    shown, data = (triad("plan", "-f", "-", *flags, stdin=manifests) for flags in ((), ("-o", "json")))
    assert versions(cluster, namespace) == before

    assert {name: entry["action"] for name, entry in by_name(json.loads(data.stdout)).items()} == {
        "EtcdCluster/db": "update",
        "ElasticsearchCluster/old": "update",
        "Secret/s": "update",
        "Secret/new": "create",
        "Prometheus/p": "create",
        "Alertmanager/a": "create",
    }
    assert "  ~ spec.size: 3 -> 5\n" in shown.stdout
    assert "  ~ data.password: (hidden) -> (hidden)\n" in shown.stdout
    assert "\\x1b[2J[bold]x" in shown.stdout
    assert "prometheus-p-0, prometheus-p-1" in shown.stdout
    for done in (shown, data):
        assert "horse" not in done.stdout + done.stderr
        assert "\x1b" not in done.stdout + done.stderr


def test_rejections_name_their_source_and_line(triad):
    manifests = text(
        manifest(MONITORING, "Prometheus", "operator", {"replicas": 1, "version": "v1.8.0"}),
        manifest(MONITORING, "Prometheus", "pods", {"nodeSelector": {"not a label": "x"}}),
        manifest(MONITORING, "Prometheus", "everywhere", {"ruleSelector": {}, "ruleNamespaceSelector": {}}),
    )
    plan = triad.json("plan", "-f", "-", "--fail-on", "restart", stdin=manifests, code=1)
    rejections = {entry["name"]: entry["rejection"] for entry in plan["resources"]}
    line = manifests.splitlines().index("  version: v1.8.0") + 1
    assert rejections["operator"] == {
        "by": "operator",
        "file": "<stdin>",
        "line": line,
        "field": "spec.version",
        "message": "1.8.0 is not supported; use 2.x or 3.x",
        "reason": "UnsupportedVersion",
    }
    assert "rejects the resulting StatefulSet" in rejections["pods"]["message"]
    assert rejections["everywhere"]["by"] == "API server"
    assert "triad.select-namespaces" in rejections["everywhere"]["message"]


def test_live_clusters_that_other_objects_affect_are_reported(cluster, namespace, triad):
    cluster.apply(manifest(MONITORING, "Prometheus", "p", {"ruleSelector": {}}), namespace)
    cluster.apply(manifest(MONITORING, "Prometheus", "unrelated", {}), namespace)
    cluster.apply(manifest(MONITORING, "Alertmanager", "a", {"configSecret": "config"}), namespace)
    rule = manifest(
        MONITORING, "PrometheusRule", "r", {"groups": [{"name": "g", "rules": [{"record": "a", "expr": "("}]}]}
    )
    config = secret("config", **{"alertmanager.yaml": "route: {receiver: missing}"})
    entries = by_name(triad.json("plan", "-f", "-", stdin=text(rule, config), code=1))
    assert entries.keys() == {"PrometheusRule/r", "Secret/config", "Prometheus/p", "Alertmanager/a"}
    assert entries["Prometheus/p"]["action"] == "affected"
    assert entries["Prometheus/p"]["notes"][0].startswith(f"Skipped: PrometheusRule {namespace}/r")
    assert "missing" in entries["Alertmanager/a"]["rejection"]["message"]


def test_only_a_restore_that_has_not_run_is_data_loss(cluster, namespace, triad):
    source = {"destination": {"bucket": "backups"}}
    done, new = (manifest(OURS, "EtcdRestore", name, {"clusterName": "db", "source": source}) for name in ("a", "b"))
    cluster.apply(etcd(), namespace)
    cluster.apply(done, namespace)
    path = cluster.path(OURS, "EtcdRestore", namespace, "a")
    finished = {"status": {"phase": "Succeeded"}}
    cluster.request("PATCH", f"{path}/status", finished, content_type="application/merge-patch+json")
    done["metadata"]["labels"] = {"edited": "yes"}
    plan = triad.json("plan", "-f", "-", "--fail-on", "data-loss", stdin=text(done, new), code=3)
    assert [[loss["name"] for loss in entry["dataLoss"]] for entry in plan["resources"]] == [[], ["db"]]
    assert plan["matchedGates"] == ["data-loss"]


def test_gate_fails_closed_without_the_rights_to_evaluate_it(cluster, namespace, triad_as):
    rule = {"apiGroups": ["data.triad.dev"], "resources": ["etcdclusters"], "verbs": ["get", "list"]}
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": namespace}}
    cluster.apply({**role, "rules": [rule]})
    cluster.apply(etcd(), namespace)
    try:
        done = triad_as(namespace)("plan", "-f", "-", "--fail-on", "restart", stdin=text(etcd(size=5)), code=3)
    finally:
        cluster.delete_manifest(role)
    assert "~ spec.size: 3 -> 5" in done.stdout
    assert "You may not list configmaps, cronjobs.batch" in done.stdout
    assert "cannot rule out restart" in done.stderr


def test_viewer_passes_the_gates_with_a_harmless_change(cluster, namespace, triad_as):
    cluster.apply(etcd(), namespace)
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "web"}, "data": {"a": "b"}}
    plan = triad_as("view").json("plan", "-f", "-", "--fail-on", "restart,data-loss", stdin=text(etcd(), config_map))
    assert [entry["action"] for entry in plan["resources"]] == ["unchanged", "create"]


def test_restore_into_a_cluster_that_the_user_cannot_see_fails_the_gate(triad_as):
    restore = manifest(OURS, "ElasticsearchRestore", "r", {"clusterName": "legacy"})
    done = triad_as("view")("plan", "-f", "-", "--fail-on", "data-loss", stdin=text(restore), code=3)
    assert "elasticsearchclusters.enterprises.upmc.com" in done.stdout


def test_namespace_that_does_not_exist_yet(kubeconfig, cluster):
    plan = Triad(kubeconfig).json("plan", "-f", "-", "-n", "not-yet", stdin=text(etcd()))
    (entry,) = plan["resources"]
    assert (entry["action"], entry["namespace"], entry["added"]) == ("create", "not-yet", ["db-0", "db-1", "db-2"])
    assert entry["notes"][-1].startswith("Namespace not-yet does not exist")
