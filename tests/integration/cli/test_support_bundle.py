"""`triad support-bundle` with a distinct canary in every place where a secret can hide."""

import base64
import gzip
import hashlib
import json
import stat
import zlib
from urllib.parse import quote

import pytest

from tests.support.cli import Triad
from tests.support.cli.reports import Unpacked

APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
LABELS = {
    "app.kubernetes.io/managed-by": "etcd-operator",
    "app.kubernetes.io/instance": "db",
    "triad.dev/kind": "EtcdCluster.data.triad.dev",
}


class Canaries(dict):
    def __missing__(self, place):
        return self.setdefault(place, f"Cy{hashlib.sha256(place.encode()).hexdigest()[:14]}Q")


def b64(data):
    return base64.b64encode(data.encode() if isinstance(data, str) else data).decode()


def packed(spec):
    return b64(zlib.compress(json.dumps(spec).encode()))


def manifest(api_version, kind, name, labels=None, annotations=None, **fields):
    metadata = {"name": name, "labels": labels or {}, "annotations": annotations or {}}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}


def pod_template(c, place):
    container = {
        "name": "etcd",
        "image": "etcd:3",
        "command": ["sh", "-c", f"login {c[f'{place} script']}"],
        "args": [f"--flag={c[f'{place} flag']}", "--password", c[f"{place} argument"], "--log-level=debug"],
        "env": [
            {"name": "INNOCENT", "value": c[f"{place} env"]},
            {"name": "ES_JAVA_OPTS", "value": f"-Xmx1g -Dhttp.proxyPassword={c[f'{place} java']}"},
        ],
        "livenessProbe": {
            "httpGet": {
                "port": 80,
                "path": f"/health?key={c[f'{place} query']}",
                "httpHeaders": [{"name": "X-Tenant", "value": c[f"{place} header"]}],
            }
        },
    }
    volume = {"name": "share", "csi": {"driver": "smb", "volumeAttributes": {"key": c[f"{place} volume"]}}}
    spec = {"containers": [container], "volumes": [volume], "restartPolicy": "Never"}
    return {"metadata": {"labels": LABELS, "annotations": {"note": c[f"{place} annotation"]}}, "spec": spec}


def secrets(c):
    generated = {"app.kubernetes.io/managed-by": "prometheus-operator"}
    config = f"scrape_configs:\n- job_name: a\n  basic_auth:\n    password: {c['other namespace']}\n"
    previous = json.dumps({"stringData": {"key": c["previous Secret"]}})
    data = {
        "key": f"{c['Secret']}/&<é",
        "file": f"first\n{c['line']}\n",
        "ini": f"[a]\naws_secret_access_key = {c['ini']}",
    }
    yield manifest("v1", "Secret", "keys", None, {APPLIED: previous}, stringData=data)
    yield manifest(
        "v1", "Secret", "db-root", LABELS, {"triad.dev/users": c["digest"]}, stringData={"password": c["root"]}
    )
    yield manifest(
        "v1", "Secret", "config", generated, data={"prometheus.yaml.gz": b64(gzip.compress(config.encode()))}
    )


def resources(c):
    applied = {APPLIED: json.dumps({"spec": {"snapshot": {"authentication": {"password": c["applied"]}}}})}
    yield manifest(
        "data.triad.dev/v1",
        "EtcdCluster",
        "db",
        spec={"size": 3, "version": "3.6.16", "podTemplate": pod_template(c, "spec")},
    )
    settings = {"xpack.notification.slack.url": c["setting"], "a": {"name": c["nested"]}, "thread_pool.write.size": 4}
    node_set = {"name": "all", "count": 1, "config": settings}
    yield manifest(
        "data.triad.dev/v1", "ElasticsearchCluster", "search", spec={"version": "8.19.0", "nodeSets": [node_set]}
    )
    snapshot = {
        "bucket-name": "old-backups",
        "authentication": {"password": c["legacy password"], "PassWord": c["legacy spelling"]},
        "Repo-Authentication": {"ACCESS-KEY": c["legacy access"], "secret-key": c["legacy secret"]},
        "misspelt": {"name": c["legacy unknown"]},
    }
    legacy = {"data-node-replicas": 3, "snapshot": snapshot, "java-options": f"-Dx={c['legacy java']}"}
    yield manifest("enterprises.upmc.com/v1", "ElasticsearchCluster", "old", None, applied, spec=legacy)
    yield manifest(
        "etcd.coreos.com/v1beta1", "Cluster", "older", spec={"size": 1, "backup": {"s3": {"x": [[c["shape"]]]}}}
    )
    write = {
        "url": f"https://user:{c['userinfo']}@metrics.example.com/{c['path']}?t={c['query']}",
        "bearerToken": c["bearer"],
        "headers": {"X-Scope": c["header"]},
        "proxyUrl": f"http://me:{c['proxy']}@proxy.example.com:3128",
    }
    spec = {"remoteWrite": [write], "additionalArgs": [{"name": "x", "value": c["additional"]}], "retention": "6h"}
    accepted = {"triad.dev/last-accepted-spec": packed({"remoteWrite": [{"bearerToken": c["accepted annotation"]}]})}
    yield manifest("monitoring.coreos.com/v1", "Prometheus", "metrics", None, accepted, spec=spec)
    relabel = {"targetLabel": "__param_key", "replacement": c["relabeling"]}
    endpoint = {"port": "web", "params": {"k": [c["params"]]}, "relabelings": [relabel]}
    yield manifest("monitoring.coreos.com/v1", "ServiceMonitor", "app", spec={"selector": {}, "endpoints": [endpoint]})
    receiver = {"name": "chat", "webhookConfigs": [{"url": f"https://hooks.example.com/{c['webhook']}"}]}
    yield manifest("monitoring.coreos.com/v1alpha1", "AlertmanagerConfig", "alerts", spec={"receivers": [receiver]})


def workloads(c):
    yield manifest("v1", "ConfigMap", "db-members", LABELS, data={"cluster-id": "782771d9", "x.yml": c["ConfigMap"]})
    pod = pod_template(c, "pod")
    member = LABELS | {"statefulset.kubernetes.io/pod-name": "db-0"}
    yield manifest("v1", "Pod", "db-0", member, pod["metadata"]["annotations"], spec=pod["spec"])
    yield manifest("batch/v1", "Job", "db-once", LABELS, spec={"suspend": True, "template": pod_template(c, "Job")})
    cron = {"schedule": "@daily", "suspend": True, "jobTemplate": {"spec": {"template": pod_template(c, "CronJob")}}}
    yield manifest("batch/v1", "CronJob", "db-daily", LABELS, spec=cron)


def quotations(c):
    """What an application could print: known values without a telling name, and unknown ones with a telling shape."""
    value = f"{c['Secret']}/&<é"
    known = ["line", "ini", "root", "previous Secret", "other namespace", "applied", "accepted annotation", "bearer"]
    known += ["accepted status", "legacy secret", "legacy spelling", "pod env", "header", "userinfo", "setting"]
    yield from (value, b64(value), b64(f"u:{value}"), quote(value, safe=""), json.dumps(value), *(c[k] for k in known))
    yield from (f"Authorization: Bearer {c['authorization']}\n", f"eyJhbGciOiJSUzI1.{c['jwt']}.c2ln")
    yield f"-----BEGIN EC PRIVATE KEY-----\n{c['pem']}\n-----END EC PRIVATE KEY-----"


@pytest.fixture
def canaries(cluster, namespace, triad):
    c = Canaries()
    cluster.apply(manifest("v1", "ServiceAccount", "default"), namespace)
    for found in (*secrets(c), *resources(c), *workloads(c)):
        cluster.apply(found, namespace)
    message = f"quoted {' '.join(quotations(c))} \x1b[31m[bold]"

    def set_status(api_version, kind, name, status):
        path = f"{cluster.path(api_version, kind, namespace, name)}/status"
        cluster.request("PATCH", path, {"status": status}, content_type="application/merge-patch+json")

    accepted = {"size": 5, "podTemplate": {"spec": {"containers": [{"env": [{"value": c["accepted status"]}]}]}}}
    condition = {"type": "Degraded", "status": "True", "reason": "MemberDown", "message": message}
    condition |= {"lastTransitionTime": "2026-01-01T00:00:00Z", "observedGeneration": 1}
    status = {"lastAcceptedSpec": packed(accepted), "conditions": [condition], "observedGeneration": 1}
    set_status("data.triad.dev/v1", "EtcdCluster", "db", status)
    ended = {"terminated": {"exitCode": 1, "message": f"{message}\npanic: customer record 4711"}}
    container = {
        "name": "etcd",
        "image": "etcd:3",
        "imageID": "",
        "ready": False,
        "restartCount": 1,
        "lastState": ended,
    }
    container["state"] = {"waiting": {"reason": "CrashLoopBackOff"}}
    set_status("v1", "Pod", "db-0", {"containerStatuses": [container]})
    involved = {"kind": "Pod", "name": "db-0", "namespace": namespace}
    event = manifest("v1", "Event", f"db-0.{namespace}", involvedObject=involved, type="Warning", message=message)
    cluster.apply(event | {"reason": "Unhealthy"}, namespace)
    return c


def test_the_archive_has_the_facts_and_no_canary(triad, triad_as, kubeconfig, namespace, canaries, tmp_path):
    file = tmp_path / "all.tar.gz"
    folder = f"namespaces/{namespace}"
    done = triad("support-bundle", "--file", file)
    archive = Unpacked(file)
    assert archive.leaks(canaries.values()) == {}
    assert not any(canary in done.stdout + done.stderr for canary in canaries.values())
    assert not any("\x1b" in text or "managedFields:" in text for text in archive.values())
    assert stat.S_IMODE(file.stat().st_mode) == 0o600

    db = archive.data(f"{folder}/EtcdCluster.data.triad.dev/db.yaml")
    assert (db["spec"]["size"], db["lastAcceptedSpec"]["size"]) == (3, 5)
    assert db["status"]["conditions"][0]["message"].startswith("quoted [redacted]")
    for name, facts in {
        "Pod/db-0": ("image: etcd:3", "--log-level=debug", "name: INNOCENT", "-Xmx1g", "customer record 4711"),
        "CronJob/db-daily": ("@daily",),
        "Job/db-once": ("suspend: true",),
        "ConfigMap/db-members": ("782771d9", "x.yml"),
        "Secret/db-root": ("password: '[redacted]'",),
        "ElasticsearchCluster.data.triad.dev/search": ("thread_pool.write.size: 4",),
        "ElasticsearchCluster.enterprises.upmc.com/old": ("old-backups", "data-node-replicas: 3", "misspelt"),
        "Prometheus.monitoring.coreos.com/metrics": ("@metrics.example.com/", "retention: 6h", "X-Scope"),
        "ServiceMonitor.monitoring.coreos.com/app": ("port: web",),
        "AlertmanagerConfig.monitoring.coreos.com/alerts": ("name: chat",),
        "status/etcd-db": ("db-0",),
        "why/etcd-db": ("MemberDown", "exited with code 1"),
        "events": ("Pod/db-0", "Unhealthy"),
    }.items():
        assert [fact for fact in facts if fact not in archive[f"{folder}/{name}.yaml"]] == [], name
    assert archive.data("versions.yaml")["kubernetes"].startswith("v1.")
    assert {"Kubernetes", "Storage"} <= {finding["check"] for finding in archive.data("doctor.yaml")["findings"]}
    index = archive.data("index.yaml")
    assert {"reason": "You may not list storageclasses.storage.k8s.io", "items": ["StorageClasses"]} in index["omitted"]
    assert sorted([*index["files"], "index.yaml"]) == sorted(archive)

    before = file.read_bytes()
    assert "already exists" in triad("support-bundle", "--file", file, code=1).stderr
    assert file.read_bytes() == before

    Triad(kubeconfig)("support-bundle", "etcd/db", "-n", namespace, "--no-logs", "--file", tmp_path / "one.tar.gz")
    one = Unpacked(tmp_path / "one.tar.gz")
    assert one.leaks([*canaries.values(), "customer record 4711"]) == {}
    assert f"{folder}/Pod/db-0.yaml" in one and not any("search" in name for name in one)

    # Without Secrets, their values cannot be recognized, so the output of containers is withheld.
    done = triad_as("view")("support-bundle", "--file", tmp_path / "view.tar.gz")
    assert "You may not list secrets" in done.stderr
    inline = [canaries[place] for place in ("bearer", "pod env", "userinfo", "setting", "accepted status", "pem")]
    assert Unpacked(tmp_path / "view.tar.gz").leaks([*inline, "customer record 4711"]) == {}
