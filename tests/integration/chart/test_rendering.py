"""What helm and kustomize render, and that it does not drift from the plain manifests."""

import argparse
import json
import os

import pytest

from deploy.install.operators import NAMESPACE
from deploy.local.tools import tool
from prom_operator.flags import FLAGS
from tests.integration.chart.commands import (
    CHART,
    DEPLOY,
    MONITORING,
    NO_MONITORING,
    OPERATORS,
    REPOSITORY,
    CommandFailed,
    by_name,
    environment_of,
    helm,
    parse,
    pod_of,
    render,
    run,
)


def read(pattern):
    return [found for path in DEPLOY.glob(pattern) for found in parse(path.read_text())]


def comparable(objects):
    """Without the intended differences: Helm's labels, the suffix of cluster-wide names, the UID and rule order."""

    def strip(value):
        if "labels" in value:
            value["labels"] = value["labels"]["app.kubernetes.io/name"]
        if "name" in value:
            value["name"] = value["name"].removesuffix(f"-{NAMESPACE}")
        if "rules" in value:
            value["rules"].sort(key=str)
        value.pop("runAsUser", None)
        return value

    return sorted(json.loads(json.dumps(objects, sort_keys=True), object_hook=strip), key=lambda found: found["kind"])


def specs(objects, kind):
    return {name: found["spec"] for name, found in by_name(objects, kind).items()}


def identity(found):
    return found["kind"], found["metadata"]["name"]


def flags(given):
    return {"prometheus": {"flags": given}}


@pytest.mark.parametrize("application", OPERATORS)
def test_plain_manifest_matches_the_chart(application):
    """Helm creates the namespace itself, so the chart lacks it and its policy, as the kustomization does."""
    rendered = render(
        NAMESPACE, monitoring=NO_MONITORING, **{key: {"enabled": key == application} for key in OPERATORS}
    )
    base = parse(run(tool("kubectl"), "kustomize", DEPLOY / application))
    assert comparable(rendered) == comparable(base)
    omitted = [found["kind"] for found in read(f"{application}/deployment.yaml") if found not in base]
    assert omitted == ["Namespace", "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding"]


def test_plain_manifest_for_kube_prometheus_matches_the_chart():
    given = flags({"kubelet-service": "kube-system/kubelet", "kubelet-endpointslice": True})
    alerts = {"prometheusOperatorAlerts": {"job": "prometheus-operator", "namespace": "monitoring"}}
    defaults = render(NAMESPACE, monitoring=NO_MONITORING)
    rendered = render(NAMESPACE, served=(), monitoring=NO_MONITORING | alerts, **given)
    added = [found for found in rendered if found not in defaults and found["metadata"]["name"] != "triad-monitoring"]
    (monitor,) = by_name(added, "PodMonitor").values()
    monitor["metadata"]["labels"]["app.kubernetes.io/name"] = "prom-operator"
    added.remove(by_name(added, "Deployment")["prom-operator"])
    plain = read("prometheus/kube-prometheus.yaml")
    for_operator = [found for found in plain if found["metadata"]["name"] != "prom-operator-discovery"]
    assert comparable(added) == comparable(for_operator)


def test_kubelet_role_has_only_the_enabled_kinds():
    def resources(given):
        role = by_name(render(**flags({"kubelet-service": "a/b", **given})), "Role")["prom-operator-kubelet-default"]
        return {name for rule in role["rules"] for name in rule["resources"]}

    assert resources({}) == {"services", "endpoints"}
    only_slices = {"kubelet-endpoints": False, "kubelet-endpointslice": True}
    assert resources(only_slices) == {"services", "services/finalizers", "endpointslices"}


def test_schema_has_every_flag_of_the_operator():
    parser = argparse.ArgumentParser()
    FLAGS.add(parser)
    schema = json.loads((CHART / "values.schema.json").read_text())
    assert set(schema["definitions"]["flags"]["properties"]) == {
        name.replace("_", "-") for name in vars(parser.parse_args([]))
    }


@pytest.mark.parametrize("major", [3, 4])
def test_flags_reach_the_operator(major, monkeypatch):
    given = {
        "deny-namespaces": ["a", "123"],
        "prometheus-instance-namespaces": "b,c",
        "config-reloader-cpu-limit": 0,
        "config-reloader-memory-limit": 104857600,
        "kubelet-service": "a/b",
        "kubelet-selector": "pool in (a,b)",
        "kubelet-http-metrics": False,
    }
    for name, value in environment_of(pod_of(render(major=major, **flags(given)), "prom-operator")).items():
        monkeypatch.setenv(name, value)
    parser = argparse.ArgumentParser()
    FLAGS.add(parser)
    settings = FLAGS.read(parser.parse_args([]))
    assert (settings.deny_namespaces, settings.prometheus.namespaces) == ({"a", "123"}, {"b", "c"})
    assert settings.reloader_resources == {"limits": {"cpu": None, "memory": "104857600"}}
    assert (settings.kubelet.node_selector, settings.kubelet.http_metrics) == ("pool in (a,b)", False)


def test_values_of_the_previous_release_still_render():
    """`helm upgrade --reuse-values` does not add new defaults."""
    assert render(monitoring={"prometheusOperatorAlerts": None}, **flags(None)) == render()


def test_packaged_chart_has_the_alerts_and_pod_monitors_of_the_plain_manifests(tmp_path):
    run(tool("helm"), "package", CHART, "--destination", tmp_path)
    rendered = render(chart=next(tmp_path.glob("*.tgz")), monitoring={"labels": {"release": "main"}})
    for kind, pattern in (("PrometheusRule", "monitoring/*.yaml"), ("PodMonitor", "*/pod-monitor.yaml")):
        assert specs(rendered, kind) == specs(read(pattern), kind)
        assert {found["metadata"]["labels"]["release"] for found in by_name(rendered, kind).values()} == {"main"}


@pytest.mark.parametrize("application", OPERATORS)
def test_without_its_crds_the_monitoring_is_left_to_an_operator(application):
    values = {key: {"enabled": key == application} for key in OPERATORS}
    direct = [found for found in render(**values) if found["apiVersion"] == "monitoring.coreos.com/v1"]
    rendered = render(served=(), **values)
    assert not [found for found in rendered if found["apiVersion"] == "monitoring.coreos.com/v1"]
    name = environment_of(pod_of(rendered, OPERATORS[application]))["TRIAD_MONITORING_CONFIGMAP"]
    deferred = map(json.loads, by_name(rendered, "ConfigMap")[name]["data"].values())
    assert {found["kind"] for found in direct} == {"PodMonitor", "PrometheusRule"}
    assert sorted(deferred, key=identity) == sorted(direct, key=identity)


def test_the_arrival_of_the_crds_restarts_no_operator():
    """Argo CD renders the chart again when the served kinds change."""
    assert by_name(render(served=()), "Deployment") == by_name(render(), "Deployment")


def test_a_release_without_operators_renders():
    assert not by_name(render(**{key: {"enabled": False} for key in OPERATORS}), "Deployment")


def test_helm_3_and_4_render_the_same():
    values = {"watchNamespaces": ["a", "123"], "monitoring": MONITORING, "imagePullSecrets": [{"name": "login"}]}
    assert render(major=3, **values) == render(major=4, **values)


@pytest.mark.parametrize("major", [3, 4])
def test_lint_passes(major):
    assert "0 chart(s) failed" in helm("lint", "--strict", CHART, major=major)


def test_two_releases_share_no_object():
    values = {"monitoring": MONITORING, "userRoles": {"enabled": True}}
    both = render("a", watchNamespaces=["b"], **values) + render("b", watchNamespaces=["a", "c"], **values)
    names = [(found["kind"], found["metadata"].get("namespace"), found["metadata"]["name"]) for found in both]
    assert len(names) == len(set(names))


def test_watched_namespaces_need_a_cluster_role_only_to_install_crds():
    roles = by_name(render(watchNamespaces=["a"]), "ClusterRole").values()
    assert {name for role in roles for rule in role["rules"] for name in rule["resources"]} == {
        "customresourcedefinitions"
    }
    assert all("namespace" in found["metadata"] for found in render(watchNamespaces=["a"], crds={"install": False}))


def test_separately_installed_crds_are_read_only():
    rules = [
        rule for role in by_name(render(crds={"install": False}), "ClusterRole").values() for rule in role["rules"]
    ]
    verbs = {verb for rule in rules if "customresourcedefinitions" in rule["resources"] for verb in rule["verbs"]}
    assert verbs == {"get", "list", "watch"}


def test_digest_pins_the_operator_and_its_jobs():
    digest = "sha256:" + "a" * 64
    pod = pod_of(render(image={"repository": "own:5000/triad", "tag": "1", "digest": digest, "pullPolicy": "Always"}))
    assert pod["containers"][0]["image"] == environment_of(pod)["TRIAD_IMAGE"] == f"own:5000/triad@{digest}"
    assert pod["containers"][0]["imagePullPolicy"] == "Always"


def test_pull_secrets_can_be_limited_to_the_operators():
    pod = pod_of(render(imagePullSecrets=[{"name": "login"}], imagePullSecretsForWorkloads=False))
    assert pod["imagePullSecrets"] == [{"name": "login"}]
    assert "TRIAD_IMAGE_PULL_SECRETS" not in environment_of(pod)


def test_platform_may_assign_the_uid():
    pod = pod_of(render())
    assert not {"runAsUser", "runAsGroup", "fsGroup"} & {
        *pod["securityContext"],
        *pod["containers"][0]["securityContext"],
    }


def test_values_of_one_operator_replace_the_shared_ones():
    shared = {
        "nodeSelector": {"pool": "system"},
        "tolerations": [{"operator": "Exists"}],
        "affinity": {"nodeAffinity": {}},
        "priorityClassName": "high",
    }
    spread = {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule"}
    own = {
        "replicas": 2,
        "resources": {"limits": {"memory": "1Gi"}},
        "nodeSelector": {"os": "linux"},
        "tolerations": [],
    }
    rendered = render(**shared, topologySpreadConstraints=[spread], etcd=own)
    assert shared.items() <= pod_of(rendered, "es-operator").items()
    assert pod_of(rendered)["nodeSelector"] == {"os": "linux"}
    assert "tolerations" not in pod_of(rendered)
    assert pod_of(rendered)["containers"][0]["resources"]["limits"] == {"memory": "1Gi"}
    for name, spec in specs(rendered, "Deployment").items():
        assert spec["replicas"] == (2 if name == "etcd-operator" else 1)
        assert pod_of(rendered, name)["topologySpreadConstraints"] == [spread | {"labelSelector": spec["selector"]}]


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"image": {}}, "make push IMAGE="),
        ({"image": {"repository": "own.example/triad:1"}}, "put the version in image.tag"),
        ({"image": {"repository": REPOSITORY, "tag": "sha256:ab"}}, "image.tag is"),
        ({"image": {"repository": REPOSITORY, "digest": "ab"}}, "image.digest is"),
        ({"registryMirror": "https://mirror.example"}, "registryMirror must be"),
        ({"registryMirror": "mirror/path"}, "registryMirror must be"),
        ({"watchNamespaces": [""]}, "watchNamespaces contains"),
        ({"watchNamespaces": ["team-*"]}, "watchNamespaces contains"),
        ({"watchNamespaces": ["a", "a"]}, "watchNamespaces"),
        ({"watchNamespace": "a"}, "watchNamespace"),
        ({"imagePullSecrets": [{"name": "a,b"}]}, "imagePullSecrets contains"),
        ({"etcd": {"replicaCount": 2}}, "replicaCount"),
        ({"etcd": {"replicas": -1}}, "replicas"),
        ({"etcd": {"flags": {"controller-id": "a"}}}, "flags"),
        (flags({"localhost": "127.0.0.1"}), "localhost"),
        (flags({"kubelet-endpoints": "false"}), "kubelet-endpoints"),
        (flags({"kubelet-service": "kubelet"}), "such as kube-system/kubelet"),
        (flags({"kubelet-service": "a/b", "kubelet-endpoints": False}), "Set one of them to true"),
        (flags({"namespaces": ["a"], "deny-namespaces": "b"}), "both namespaces and deny-namespaces"),
    ],
)
def test_invalid_value_is_rejected_by_name(values, message):
    with pytest.raises(CommandFailed, match=message):
        render(**values)


@pytest.mark.parametrize("applications", [*([key] for key in OPERATORS), list(OPERATORS)], ids="+".join)
def test_kustomize_overlay_sets_every_namespace_and_image(applications, tmp_path):
    overlay = {
        "resources": [os.path.relpath(DEPLOY / application, tmp_path) for application in applications],
        "namespace": "operators",
        "images": [{"name": REPOSITORY, "newName": "own.example:5000/triad", "newTag": "v2"}],
    }
    (tmp_path / "kustomization.yaml").write_text(json.dumps(overlay))
    rendered = parse(run(tool("kubectl"), "kustomize", tmp_path))
    assert {found["metadata"].get("namespace") for found in rendered} == {"operators", None}
    subjects = [subject for found in rendered for subject in found.get("subjects", [])]
    assert {subject["namespace"] for subject in subjects if subject["kind"] != "Group"} == {"operators"}
    for application in applications:
        pod = pod_of(rendered, OPERATORS[application])
        assert pod["containers"][0]["image"] == environment_of(pod)["TRIAD_IMAGE"] == "own.example:5000/triad:v2"
