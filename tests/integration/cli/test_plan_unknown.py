"""`triad plan` with Secrets and fields whose values are not in the files."""

import json

import pytest

from common.cli.main import main
from tests.integration.cli.test_crash_loop import postgres as postgres
from tests.support.cli.gitops import (
    ENCRYPTED,
    MONITORING,
    SOPS,
    certificate,
    document,
    elasticsearch,
    etcd,
    external_secret,
    prometheus,
    sealed_secret,
    sops_secret,
    text,
)

GATE = ("--fail-on", "restart,data-loss", "--allow-new")
PASSWORD = {"name": "password", "key": "k"}
PEM = ("ca.crt", "tls.crt", "tls.key")
KEYS = {"password": ("k",), "s3": ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"), "tls": PEM}
SCHEDULE = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups", "secretName": "s3"}}
ETCD_TLS = {"mode": "Secrets", "peerSecret": "tls", "serverSecret": "tls", "clientSecret": "tls"}
USERS = (
    etcd(auth={"rootPasswordSecret": PASSWORD}, snapshots=[SCHEDULE]),
    etcd("provided", tls=ETCD_TLS),
    etcd("issued", tls={"issuerSecret": "tls"}),
    elasticsearch(
        auth={"elasticPasswordSecret": PASSWORD},
        secureSettings=["password"],
        snapshots=[SCHEDULE],
        tls={"mode": "Secrets", "httpSecret": "tls"},
    ),
    prometheus(
        secrets=["s3"],
        additionalScrapeConfigs=PASSWORD,
        web={
            "tlsConfig": {
                "cert": {"secret": {"name": "tls", "key": "tls.crt"}},
                "keySecret": {"name": "tls", "key": "tls.key"},
            }
        },
    ),
    document(MONITORING, "ThanosRuler", "t", spec={"queryConfig": PASSWORD}),
)
PROVIDERS = {
    "stringData": sops_secret,
    "data": lambda *names: sops_secret(*names, field="data"),
    "external": external_secret,
    "sealed": sealed_secret,
    "unknown keys": lambda name, *_: certificate(name) if name == "tls" else external_secret(name),
}


@pytest.fixture
def plan(kubeconfig, namespace, tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("KUBECONFIG", kubeconfig)

    def run(*documents, flags=GATE, code=0):
        (tmp_path / "a.yaml").write_text(text(*documents))
        result = main(["plan", "-f", str(tmp_path / "a.yaml"), "-n", namespace, "-o", "json", *flags])
        out, err = capsys.readouterr()
        assert out, err
        assert result == code, (errors(json.loads(out)), err)
        return json.loads(out)

    return run


def errors(data):
    found = (f for entry in data["resources"] for f in (entry["rejection"], *entry["findings"]) if f)
    return [f"{f['field']}: {f['message']}" for f in found if f.get("error", True)]


@pytest.mark.parametrize("flags", [GATE, ("--offline",)], ids=["live", "offline"])
@pytest.mark.parametrize("provider", PROVIDERS)
def test_secrets_that_will_exist_are_not_errors(plan, provider, flags):
    data = plan(*USERS, *(PROVIDERS[provider](name, *keys) for name, keys in KEYS.items()), flags=flags)
    assert (data["verdict"], len(data["notChecked"])) == ("incomplete", 3)
    assert all(entry["added"] for entry in data["resources"] if entry["kind"] != "Secret")


def test_absent_secrets_are_errors_only_in_a_cluster(plan):
    assert {entry["cause"] for entry in plan(*USERS, flags=["--offline"])["notChecked"]} == {"absent"}
    assert all(entry["rejection"] or entry["findings"] for entry in plan(*USERS, code=1)["resources"])


def test_unknown_secret_hides_no_missing_key_or_secret(plan):
    assert "key k not found" in str(errors(plan(USERS[-1], sops_secret("password", "other"), code=1)))
    assert "Secret s3" in str(errors(plan(etcd(tls=ETCD_TLS, snapshots=[SCHEDULE]), certificate("tls"), code=1)))


def test_live_values_are_kept_and_their_users_are_named(plan, cluster, namespace, triad_as):
    search = elasticsearch(secureSettings=["keys"])
    for existing in (search, document("v1", "Secret", "keys", stringData={"a.b": "hunter2"})):
        cluster.apply(existing, namespace)
    given = (search, sops_secret("keys", "a.b"), document("v1", "ConfigMap", "c", data={"a": ENCRYPTED}, **SOPS))
    data = plan(*given)
    assert [entry["action"] for entry in data["resources"]] == ["unchanged", "create"]
    assert "may restart the pods of ElasticsearchCluster search" in data["notChecked"][0]["message"]
    assert "hunter2" not in str(data)
    triad_as("view")("plan", "-f", "-", *GATE, stdin=text(*given))


def test_variable_keeps_the_live_value_and_fails_the_gate(plan, cluster, namespace):
    cluster.apply(prometheus(externalUrl="https://prom.example.com", replicas=2), namespace)
    edit = prometheus(externalUrl="https://prom.${DOMAIN}", replicas="${REPLICAS:=1}")
    assert plan(edit, flags=())["resources"][0]["action"] == "unchanged"
    assert plan(edit, code=3)["matchedGates"] == ["restart", "data-loss"]
    plan(edit, flags=(*GATE, "--assume-unchanged"))
    plan(prometheus(externalUrl="https://other.${DOMAIN}", replicas=2), flags=(*GATE, "--assume-unchanged"), code=3)


def test_variables_hide_no_data_loss(plan, cluster, namespace):
    def schedule(name, bucket, age):
        spec = {
            "prometheusName": "p",
            "schedule": "@daily",
            "destination": {"bucket": bucket},
            "retention": {"maxAge": age},
        }
        return document("data.triad.dev/v1", "PrometheusSnapshot", name, spec=spec)

    cluster.apply(schedule("shop-daily", "backups", "30d"), namespace)
    edit = schedule("${APP}-daily", ENCRYPTED, "1d") | SOPS
    edit["metadata"]["namespace"] = "${TEAM}"
    assert plan(edit, flags=())["summary"]["dataLoss"] == 1


def test_stand_ins_pass_the_api_server(plan):
    sidecar = {"name": "a", "image": "${IMAGE}", "ports": [{"containerPort": "${PORT}"}]}
    server = prometheus(containers=[sidecar], secrets=["${SECRET}"], securityContext={"runAsUser": "${UID}"})
    schedule = {"name": "a", "schedule": "${CRON}", "destination": {"bucket": "${BUCKET}", "secretName": "${APP}-s3"}}
    plan(server, etcd(size="${SIZE}", version="${VERSION}", storage={"size": "${GB}Gi"}, snapshots=[schedule]))


VOLUMES = {"volumes": [{"name": "v", "configMap": {"name": "extra", "items": [{"key": "k", "path": "k"}]}}]}
TEMPLATE = {"podTemplate": {"spec": VOLUMES}}


@pytest.mark.parametrize(
    "resource", [prometheus(**VOLUMES), etcd(**TEMPLATE), etcd(jobs=TEMPLATE), elasticsearch(kibana=TEMPLATE)]
)
def test_mounted_object_and_key_must_exist(plan, cluster, namespace, resource):
    complete, lacking = (document("v1", "ConfigMap", "extra", data={key: ""}) for key in ("k", "other"))
    assert "volumes[0].configMap: ConfigMap extra does not exist" in str(errors(plan(resource, code=1)))
    for flags in ((), ["--offline"]):
        assert "has no key k" in str(errors(plan(resource, lacking, flags=flags, code=1)))
    plan(resource, complete)
    for existing in (resource, complete):
        cluster.apply(existing, namespace)
    assert "cannot start without the key k" in str(errors(plan(lacking, flags=(), code=1)))


def test_secret_of_a_new_cluster_can_be_mounted(plan):
    server = prometheus(secrets=["db-client-tls"])
    plan(server, code=1)
    assert plan(server, etcd())["verdict"] == "incomplete"


def test_fields_that_become_mounts_are_checked(plan):
    assert "password" in str(errors(plan(prometheus(thanos={"objectStorageConfig": PASSWORD}), code=1)))


def test_registered_application_is_treated_alike(plan, postgres):
    template = {"spec": {"volumes": [{"name": "v", "secret": {"secretName": "extra"}}]}}
    spec = {"version": "${VERSION}", "size": "${SIZE}", "podTemplate": template}
    resource = {**postgres, "metadata": {"name": "db"}, "spec": spec}
    assert "Secret extra does not exist" in str(errors(plan(resource, code=1)))
    plan(resource, sealed_secret("extra", "k"))
