"""The flags, clustering and TLS of Alertmanager pods."""

import base64
from typing import Any

import pytest
import yaml

from common.control.key import Key
from common.control.plan import Delete, Plan
from prom_operator.alertmanager import validation
from prom_operator.api.alertmanager import KIND
from prom_operator.api.alertmanager_config import V1ALPHA1
from tests.support.prom.alertmanager import SELECTING, cluster, planned, refusal
from tests.support.prom.deployed import Deployed
from tests.support.prom.observations import Cluster, Manifest, alertmanager, alertmanager_config, applied, find_applied

KEY = "Alertmanager.monitoring.coreos.com"
CERTIFICATE = {"cert": {"secret": {"name": "web", "key": "tls.crt"}}, "keySecret": {"name": "web", "key": "tls.key"}}


def pod_of(plan: Plan) -> Any:
    return find_applied(plan, "StatefulSet", "alertmanager-a")["spec"]["template"]["spec"]


def arguments(**spec: Any) -> list[str]:
    return next(c["args"] for c in pod_of(planned(**spec))["containers"] if c["name"] == "alertmanager")


def test_a_new_alertmanager_gets_all_its_objects() -> None:
    assert [(m["kind"], m["metadata"]["name"]) for m in applied(planned())] == [
        ("Secret", "alertmanager-a-generated"),
        ("Secret", "alertmanager-a-web-config"),
        ("Service", "alertmanager-operated"),
        ("StatefulSet", "alertmanager-a"),
    ]


def test_release_candidate_keeps_its_image_tag() -> None:
    image = pod_of(planned(version="v0.29.0-rc.0"))["containers"][0]["image"]
    assert image == "quay.io/prometheus/alertmanager:v0.29.0-rc.0"


def test_single_replica_disables_clustering() -> None:
    assert "--cluster.listen-address=" in arguments()
    assert not [a for a in arguments() if a.startswith("--cluster.peer")]


def test_members_find_each_other_by_name() -> None:
    result = arguments(replicas=3)
    assert "--cluster.listen-address=[$(POD_IP)]:9094" in result
    assert "--cluster.label=default/a" in result
    assert [a for a in result if a.startswith("--cluster.peer=")] == [
        "--cluster.peer=alertmanager-a-0.alertmanager-operated:9094",
        "--cluster.peer=alertmanager-a-1.alertmanager-operated:9094",
    ]


def test_scale_up_restarts_no_member() -> None:
    assert arguments(replicas=3) == arguments(replicas=5)


def test_silence_limits_use_alertmanagers_flag_names() -> None:
    result = arguments(limits={"maxSilences": 5, "maxPerSilenceBytes": "1KB"})
    assert {"--silences.max-silences=5", "--silences.max-silence-size-bytes=1024"} <= set(result)


def test_additional_argument_must_not_repeat_a_generated_one() -> None:
    assert "--x=1" in arguments(additionalArgs=[{"name": "x", "value": "1"}])
    assert refusal(replicas=2, additionalArgs=[{"name": "cluster.peer", "value": "x"}]).startswith("ArgumentTaken")


@pytest.mark.parametrize(
    ("spec", "code"),
    [
        ({"version": "v0.21.0"}, "UnsupportedVersion"),
        ({"version": "v1.0.0"}, "UnsupportedVersion"),
        ({"version": "latest"}, "InvalidSpec"),
        (
            {"version": "v0.23.0", "web": {"httpConfig": {"headers": {"xFrameOptions": "Deny"}}}},
            "UnsupportedVersion",
        ),
        ({"retention": "5y"}, "InvalidSpec"),
        ({"limits": {"maxPerSilenceBytes": "much"}}, "InvalidSpec"),
        ({"web": {"tlsConfig": {"certFile": "/a"}}}, "InvalidTLS"),
        ({"web": {"tlsConfig": CERTIFICATE}}, "ReferenceMissing"),
        ({"storage": {"volumeClaimTemplate": {"spec": {}}}}, "InvalidSpec"),
    ],
)
def test_refused(spec: dict[str, Any], code: str) -> None:
    assert refusal(**spec).startswith(f"{code}: ")


def test_web_certificate_enables_https_in_all_containers() -> None:
    made = cluster(web={"tlsConfig": {**CERTIFICATE, "minVersion": "TLS12"}, "httpConfig": {"http2": False}})
    made.secret("web", tls_crt="C", tls_key="K")
    plan = made.plan("a", kind="Alertmanager")
    file = find_applied(plan, "Secret", "alertmanager-a-web-config")["data"]["web-config.yaml"]
    assert yaml.safe_load(base64.b64decode(file)) == {
        "tls_server_config": {"cert_file": "cert.pem", "key_file": "key.pem", "min_version": "TLS12"},
        "http_server_config": {"http2": False},
    }
    pod = pod_of(plan)
    (volume,) = (v for v in pod["volumes"] if v["name"] == "web-config")
    assert volume["projected"]["sources"] == [
        {"secret": {"name": "alertmanager-a-web-config"}},
        {"secret": {"name": "web", "items": [{"key": "tls.crt", "path": "cert.pem"}]}},
        {"secret": {"name": "web", "items": [{"key": "tls.key", "path": "key.pem"}]}},
    ]
    server, reloader = pod["containers"]
    assert server["readinessProbe"]["httpGet"]["scheme"] == "HTTPS"
    assert "--reload-url=https://localhost:9093/-/reload" in reloader["args"]
    assert "--web-config-file=/etc/alertmanager/web_config/web-config.yaml" in reloader["args"]
    assert "/etc/alertmanager/web_config" in {m["mountPath"] for m in reloader["volumeMounts"]}


def test_cluster_tls_is_mutual() -> None:
    server = {**CERTIFICATE, "client_ca": {"secret": {"name": "web", "key": "ca.crt"}}}
    server["clientAuthType"] = "RequireAndVerifyClientCert"
    client = {**CERTIFICATE, "ca": {"secret": {"name": "web", "key": "ca.crt"}}, "serverName": "members"}
    made = cluster(replicas=2, clusterTLS={"server": server, "client": client})
    made.secret("web", tls_crt="C", tls_key="K", ca_crt="A")
    plan = made.plan("a", kind="Alertmanager")
    file = find_applied(plan, "Secret", "alertmanager-a-cluster-tls-config")["data"]["cluster-tls-config.yaml"]
    result = yaml.safe_load(base64.b64decode(file))
    (volume,) = (v for v in pod_of(plan)["volumes"] if v["name"] == "cluster-tls-config")
    there = {i["path"] for s in volume["projected"]["sources"] for i in s["secret"].get("items", ())}
    assert {path for section in result.values() for name, path in section.items() if name.endswith("_file")} == there
    assert result["tls_client_config"]["server_name"] == "members"


GOSSIP_TLS = {"server": CERTIFICATE, "client": CERTIFICATE}


def deployed(**spec: Any) -> Deployed:
    world = Deployed("Alertmanager", version=spec.get("version", "v0.28.1"))
    world.secret("web", tls_crt="certificate", tls_key="key")
    world.edit(**spec)
    assert not world.settle("x", "Alertmanager").rejects_spec
    return world


@pytest.mark.parametrize(
    ("before", "edit"),
    [({"version": "v0.23.0"}, {"clusterTLS": GOSSIP_TLS}), ({"clusterTLS": GOSSIP_TLS}, {"version": "v0.23.0"})],
)
def test_an_edit_with_which_cluster_tls_would_be_dropped_is_rejected(before, edit) -> None:
    reason = deployed(**before).edit(**edit).reasons[0]
    assert (reason.code, reason.field) == ("UnsupportedVersion", "spec.clusterTLS")


def test_only_a_cluster_that_already_drops_cluster_tls_keeps_doing_so(monkeypatch) -> None:
    spec = {"replicas": 2, "version": "v0.23.0", "clusterTLS": GOSSIP_TLS}
    assert planned(**spec).reasons[0].field == "spec.clusterTLS"
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(validation, "CLUSTER_TLS_SINCE", validation.MIN_VERSION)
        world = deployed(**spec)
    assert not world.edit(logLevel="debug").rejects_spec


def test_cluster_tls_change_restarts_members() -> None:
    """Alertmanager reads this file only at startup."""

    def template(name: str) -> Manifest:
        made = cluster(replicas=2, clusterTLS={"server": CERTIFICATE, "client": {**CERTIFICATE, "serverName": name}})
        made.secret("web", tls_crt="C", tls_key="K")
        result: Manifest = find_applied(made.plan("a", kind="Alertmanager"), "StatefulSet", "alertmanager-a")["spec"][
            "template"
        ]
        return result

    assert template("a") == template("a") != template("b")


def test_templates_in_the_configuration_secret_are_mounted() -> None:
    (volume,) = (v for v in pod_of(planned(configSecret="mine"))["volumes"] if v["name"] == "config-volume")
    assert volume["projected"]["sources"] == [
        {"secret": {"name": "mine", "optional": True}},
        {"secret": {"name": "alertmanager-a-generated"}},
    ]


def _changed(made: Cluster, old: Manifest | None, new: Manifest | None) -> set[str]:
    view = made.world.store(V1ALPHA1.resource)
    states: list[Any] = []
    for manifest in (old, new):
        if manifest is not None:
            made.put(manifest)
        states.append(None if manifest is None else view.get("default", manifest["metadata"]["name"]))
    before, now = states
    return {key.name for key in made.operator.affected(V1ALPHA1.resource, before, now, made.world)}


def test_selected_alertmanager_config_requeues_its_alertmanager() -> None:
    labelled = {**SELECTING, "alertmanagerConfigSelector": {"matchLabels": {"team": "x"}}}
    made = Cluster(
        alertmanager("all", **SELECTING),
        alertmanager("x", **labelled),
        alertmanager("none"),
        alertmanager("based", alertmanagerConfiguration={"name": "t"}),
    )
    assert _changed(made, None, alertmanager_config("t")) == {"all", "based"}
    assert _changed(made, alertmanager_config("u", team="x"), alertmanager_config("u")) == {"all", "x"}


def test_immutable_change_deletes_no_pod() -> None:
    made = cluster()
    live = find_applied(made.plan("a", kind="Alertmanager"), "StatefulSet", "alertmanager-a")
    metadata = {**live["metadata"], "uid": "u", "generation": 1}
    made.put({**live, "metadata": metadata, "status": {"observedGeneration": 1}})
    made.put(alertmanager(**SELECTING, serviceName="other"))
    (step,) = made.plan("a", kind="Alertmanager").steps
    assert isinstance(step.action, Delete)
    assert step.action.propagation == "Orphan"
    assert step.action.successor is not None
    assert step.action.successor["spec"]["serviceName"] == "other"


def test_alertmanager_does_not_conflict_with_a_prometheus_of_the_same_name() -> None:
    made = cluster()
    made.put({**alertmanager("a"), "kind": "Prometheus"})
    assert made.world.rival(Key(KIND.key, "default", "a")) is None
