"""The operator's flags select resources and set defaults as prometheus-operator's do."""

import json

import msgspec
import pytest

from common.control.commands.cli import build_parser, main
from common.features.backups.one_time.restore import CreateCluster
from prom_operator.flags import FLAGS, parse_selector
from prom_operator.operator import OPERATOR
from prom_operator.scope import why_unmanaged
from prom_operator.server.selection.selectors import matches
from prom_operator.settings import CONTROLLER_ID
from tests.support.prom.observations import EVERYTHING, Cluster, applied, prometheus, resource, rules, service_monitor
from tests.unit.prom_operator.backup.test_analyze import job, snapshot
from tests.unit.prom_operator.restore import test_analyze as restores

SERVERS = {"Prometheus": {}, "PrometheusAgent": {}, "Alertmanager": {}, "ThanosRuler": {"queryEndpoints": ["q:9090"]}}
NAMESPACES = {name: {} for name in ("default", "a", "b")}


def settings(*flags):
    return FLAGS.read(build_parser(OPERATOR).parse_args(["run", *flags]))


def with_flags(cluster, *flags):
    cluster.world.settings = settings(*flags)
    return cluster


def assigned(manifest, controller_id):
    manifest["metadata"]["annotations"] = {CONTROLLER_ID: controller_id}
    return manifest


def managed(manifests, *flags):
    world = with_flags(Cluster(*manifests), *flags).world
    found = (item for store in world.custom.values() for item in store.all())
    return {item.metadata.name for item in found if not why_unmanaged(item, world)}


def containers(kind, spec, *flags):
    plan = with_flags(Cluster(resource(kind, "p", {**SERVERS[kind], **spec})), *flags).plan(kind=kind)
    (pod,) = (m["spec"]["template"]["spec"] for m in applied(plan) if m["kind"] == "StatefulSet")
    found = [*pod["containers"], *pod.get("initContainers", ())]
    assert len({c["name"] for c in found}) == len(found)
    return {c["name"]: c for c in found}


@pytest.mark.parametrize("kind", SERVERS)
def test_controller_id_must_equal_the_annotation(kind):
    made = [
        resource(kind, "none", {}),
        *(assigned(resource(kind, name or "empty", {}), name) for name in ("", "a", "b")),
    ]
    assert managed(made) == {"none", "empty"}
    assert managed(made, "--controller-id=a") == {"a"}


def test_plan_has_no_steps_for_a_resource_of_another_instance(tmp_path, capsys):
    path = tmp_path / "p.json"
    path.write_text(json.dumps(assigned(prometheus(), "other")))
    assert main(OPERATOR, ["plan", "-f", str(path), "-o", "json"]) == 0
    plan = json.loads(capsys.readouterr().out)
    assert (plan["steps"], plan["status"]) == ([], {})
    assert plan["reasons"][0].startswith("NotManaged: Prometheus default/p")
    assert main(OPERATOR, ["plan", "-f", str(path), "-o", "json", "--controller-id=other"]) == 0
    assert json.loads(capsys.readouterr().out)["steps"]


def test_snapshot_belongs_to_the_instance_of_its_prometheus():
    made = [assigned(prometheus(), "a"), snapshot()]
    assert managed(made) == set()
    assert managed(made, "--controller-id=a") == {"p", "s"}


def test_restored_prometheus_belongs_to_the_instance_of_the_restore():
    restore = assigned(restores.restore(replicas=1), "a")
    restore["metadata"]["labels"] = {"team": "x", "argocd.argoproj.io/instance": "app"}
    flags = ("--controller-id=a", "--prometheus-instance-selector=team=x")
    cluster = with_flags(restores.world(restore), *flags)
    plan = restores.reconcile(cluster)
    for pvc in restores.created_pvcs(plan):
        cluster.put(pvc)
    for manifest in applied(plan):
        for finished in job(manifest, msgspec.json.encode(restores.RestoreResult(key="k"))):
            cluster.put(finished)
    (call,) = (s.action for s in restores.reconcile(cluster).steps if isinstance(s.action, CreateCluster))
    created = json.loads(call.manifest)
    assert created["metadata"]["labels"] == {"team": "x"}
    assert managed([created], *flags) == {"q"}


@pytest.mark.parametrize(
    ("flags", "names"),
    [
        ([], {"pa", "pb", "aa", "ab"}),
        (["--namespaces=a"], {"pa", "aa"}),
        (["--deny-namespaces=a"], {"pb", "ab"}),
        (["--namespaces=a", "--prometheus-instance-namespaces=b"], {"pb", "aa"}),
        (["--deny-namespaces=a", "--alertmanager-instance-namespaces=a"], {"pb", "aa"}),
        (["--prometheus-instance-selector=team=a"], {"pa", "aa", "ab"}),
        (["--alertmanager-instance-selector=team!=a"], {"pa", "pb", "ab"}),
    ],
)
def test_instance_flags(flags, names):
    kinds = {"p": "Prometheus", "a": "Alertmanager"}
    made = [
        resource(kind, f"{letter}{where}", {}, where, team=where) for letter, kind in kinds.items() for where in "ab"
    ]
    assert managed(made, *flags) == names


@pytest.mark.parametrize("flag", ["--namespaces=default,a", "--deny-namespaces=b"])
def test_monitors_and_rules_in_excluded_namespaces_are_not_selected(flag):
    monitors = [service_monitor(namespace=where) for where in "ab"]
    alerts = [rules("r", {"alert": "A", "expr": "up"}, namespace=where) for where in "ab"]
    cluster = Cluster(prometheus(**EVERYTHING), *monitors, *alerts, namespaces=NAMESPACES)
    assert "2 scrape jobs, 2 rule files" in {c.message for c in cluster.plan().conditions}
    assert "1 scrape jobs, 1 rule files" in {c.message for c in with_flags(cluster, flag).plan().conditions}


@pytest.mark.parametrize(
    ("flags", "watched"),
    [
        ([], []),
        (["--namespaces=b,a", "--thanos-ruler-instance-namespaces=c"], ["a", "b", "c"]),
        (["--deny-namespaces=a"], [None]),
        (["--prometheus-instance-namespaces=a"], [None]),
    ],
)
def test_watched_namespaces(flags, watched):
    assert FLAGS.namespaces(settings(*flags)) == watched


def test_configuration_is_generated_without_selectors_on_request():
    cluster = Cluster(prometheus(remoteWrite=[{"url": "https://store.example/w"}]), service_monitor())
    assert "ConfigurationUnmanaged" in {c.reason for c in cluster.plan().conditions}
    plan = with_flags(cluster, "--disable-unmanaged-prometheus-configuration").plan()
    assert "0 scrape jobs, 0 rule files" in {c.message for c in plan.conditions}
    assert "prometheus-p" in {m["metadata"]["name"] for m in applied(plan) if m["kind"] == "Secret"}


@pytest.mark.parametrize("kind", SERVERS)
def test_reloader_flags_are_defaults(kind):
    flags = ("--prometheus-config-reloader=r.example/r:1", "--config-reloader-cpu-request=0")
    reloaders = [c for name, c in containers(kind, {}, *flags).items() if name.endswith("config-reloader")]
    assert reloaders
    for reloader in reloaders:
        assert (reloader["image"], reloader["resources"]["requests"]) == ("r.example/r:1", {"memory": "50Mi"})
    own = {"containers": [{"name": "config-reloader", "image": "mine"}]}
    assert containers(kind, own, *flags)["config-reloader"]["image"] == "mine"


@pytest.mark.parametrize(
    ("kind", "flag", "container", "version"),
    [
        ("Prometheus", "prometheus", "prometheus", "v3.5.0"),
        ("PrometheusAgent", "prometheus", "prometheus", "v3.5.0"),
        ("Alertmanager", "alertmanager", "alertmanager", "v0.28.1"),
        ("ThanosRuler", "thanos", "thanos-ruler", "v0.39.2"),
    ],
)
def test_base_image_is_a_default(kind, flag, container, version):
    def image(base, **spec):
        return containers(kind, {"version": version, **spec}, f"--{flag}-default-base-image={base}")[container]["image"]

    assert image("r.example:5000/x") == f"r.example:5000/x:{version}"
    assert image("r.example/x:pinned") == "r.example/x:pinned"
    assert image("r.example/x", image="mine") == "mine"


def test_sidecar_uses_the_thanos_base_image():
    found = containers("Prometheus", {"thanos": {"version": "v0.39.2"}}, "--thanos-default-base-image=r.example/t")
    assert found["thanos-sidecar"]["image"] == "r.example/t:v0.39.2"


@pytest.mark.parametrize(
    ("selector", "selected"),
    [
        ("", True), ("a=1", True), ("a==1", True), ("a=2", False), ("a!=1", False), ("c!=1", True), ("a", True),
        ("!a", False), ("a in (1, 2), x.io/b notin (3)", True), ("a in (2)", False), ("a=1,c", False),
        ("x.io/b=", True),
    ],
)  # fmt: skip
def test_selector_syntax(selector, selected):
    assert matches(parse_selector(selector), {"a": "1", "x.io/b": ""}) is selected


@pytest.mark.parametrize(
    ("flags", "message"),
    [
        (["--namespaces=a", "--deny-namespaces=b"], "cannot be combined"),
        (["--namespaces=A b"], "--namespaces: 'A b' is not a namespace name such as monitoring"),
        (["--prometheus-instance-selector=a in b"], "is not a label selector such as"),
        (["--prometheus-instance-selector=a=1,"], "is not a label selector such as"),
        (["--config-reloader-memory-limit=lots"], "'lots' is not a quantity such as"),
        (["--prometheus-config-reloader=https://u:secret@r.example/r"], "expected an image such as"),
        (["--disable-unmanaged-prometheus-configuration=maybe"], "'maybe' is not true or false"),
    ],
)
def test_invalid_flags_are_explained(flags, message, capsys):
    with pytest.raises(SystemExit, match="2"):
        main(OPERATOR, ["plan", "-f", "-", *flags])
    error = capsys.readouterr().err
    assert message in error
    assert "secret@" not in error


def test_flags_default_to_environment_variables(monkeypatch):
    monkeypatch.setenv("TRIAD_DENY_NAMESPACES", "a,b")
    monkeypatch.setenv("TRIAD_DISABLE_UNMANAGED_PROMETHEUS_CONFIGURATION", "true")
    assert (settings().deny_namespaces, settings().always_generate_config) == ({"a", "b"}, True)
    assert not settings("--disable-unmanaged-prometheus-configuration=false").always_generate_config
