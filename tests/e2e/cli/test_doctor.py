"""`triad doctor` finds real faults, and `triad support-bundle` removes secrets from the logs of real pods."""

import base64
import secrets

from common.features.backups.recovery.search import DISMISS_ANNOTATION
from deploy.install.empty_start import start_empty
from deploy.install.waiting import State, eventually
from tests.e2e.restricted import CONTAINER
from tests.support.cli import RBAC
from tests.support.cli.reports import Unpacked, results

V1 = "data.triad.dev/v1"
MONITORING = "monitoring.coreos.com/v1"
SMALL = {"requests": {"cpu": "10m", "memory": "64Mi"}}


def manifest(api_version, kind, name, **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


def etcd(name, **spec):
    spec = {"size": 1, "version": "3.6.16", "resources": SMALL, "storage": {"size": "1Gi"}, **spec}
    metadata = {"name": name, "annotations": {DISMISS_ANNOTATION: "true"}}  # so that only doctor creates Jobs
    return manifest(V1, "EtcdCluster", name, metadata=metadata, spec=spec)


def schedule(name, destination):
    return {"name": name, "schedule": "0 0 1 1 *", "destination": destination}


def await_pod(cluster, namespace, name, text):
    def shows():
        status = str((cluster.get("v1", "Pod", namespace, name) or {}).get("status"))
        return State(text in status, status)

    eventually(shows, 120, f"{text} in pod {name}")


def test_doctor_names_each_fault_and_passes_once_they_are_fixed(triad, cluster, namespace, bucket):
    empty = results(triad, code=0)
    assert "ok: The default StorageClass is" in empty["Storage"]
    assert "ok: etcd-operator installed its CRDs from" in empty["Operators"]

    keys = {"access-key": bucket.keys[0], "secret-key": "not-the-key"}
    good = schedule("good", bucket.destination())
    wrong_key = schedule("key", bucket.destination("key") | {"secretName": "wrong"})
    no_bucket = schedule("gone", bucket.destination() | {"bucket": f"{bucket.name[:50]}-gone"})
    monitor = {"selector": {"matchLabels": {"app": "shop"}}, "podMetricsEndpoints": [{"port": "web"}]}
    server = {"version": "v3.14.0", "serviceAccountName": "prometheus", "podMonitorSelector": {}, "resources": SMALL}
    for found in (
        manifest("v1", "Secret", "wrong", stringData=keys),
        manifest("v1", "ServiceAccount", "prometheus"),
        manifest(MONITORING, "PodMonitor", "shop", spec=monitor),
        manifest(MONITORING, "Prometheus", "metrics", spec=server),
        etcd("noclass", storage={"size": "1Gi", "storageClassName": "fast"}),
    ):
        cluster.apply(found, namespace)
    start_empty(cluster, cluster.apply(etcd("db", snapshots=[good, wrong_key, no_bucket]), namespace))
    await_pod(cluster, namespace, "db-0", "'ready': True")
    repository = f"{cluster.get('v1', 'Pod', namespace, 'db-0')['status']['podIP']}:2381/etcd"  # not a registry
    pull_secrets = {"spec": {"imagePullSecrets": [{"name": "login"}]}}
    cluster.apply(etcd("noimage", repository=repository, podTemplate=pull_secrets), namespace)
    await_pod(cluster, namespace, "prometheus-metrics-0", "'ready': True")
    await_pod(cluster, namespace, "noimage-0", "ImagePull")

    found = results(triad, code=1)
    assert 'failed: PVC data-noclass-0: Pending: storageclass.storage.k8s.io "fast" not found' in found["Storage"]
    image = cluster.get("v1", "Pod", namespace, "noimage-0")["spec"]["containers"][0]["image"]  # a policy may move it
    assert f"failed: Pod noimage-0 cannot pull {image}" in found["Images"]
    assert "warning: Pull Secret login of Pod noimage-0" in found["Images"]
    assert f"ServiceAccount {namespace}/prometheus may not list/watch pods in" in found["Discovery RBAC"]
    assert "ok: etcd/noclass" not in found["Health"] and "etcd/noclass is" in found["Health"]
    assert found["Monitoring"].startswith("not checked")
    first, second, third = found["Buckets"].splitlines()
    assert first.startswith(f"ok: etcd/db can list s3://{bucket.name}/{namespace}/db")
    assert second.startswith("failed") and f"{bucket.name}/key" in second and "not-the-key" not in second
    assert third.startswith("failed") and "-gone" in third
    assert cluster.list_("batch/v1", "Job", namespace) == [] and bucket.objects() == []

    # The pods of the deleted Jobs show that the image was pulled, for as long as they exist.
    eventually(
        lambda: State(not cluster.pods(namespace, "job-name"), "pods remain"), 60, "the removal of the Jobs' pods"
    )
    without_jobs = results(triad, "db", "--no-jobs", code=0)
    assert without_jobs["Buckets"].count("not checked") == 3
    assert "not checked: No pod has pulled" in without_jobs["Images"] and "CronJob db-" in without_jobs["Images"]

    rule = {"apiGroups": [""], "resources": ["pods"], "verbs": ["list", "watch"]}
    reference = {"apiGroup": RBAC, "kind": "Role", "name": "discovery"}
    subject = {"kind": "ServiceAccount", "name": "prometheus", "namespace": namespace}
    cluster.apply(manifest(f"{RBAC}/v1", "Role", "discovery", rules=[rule]), namespace)
    cluster.apply(manifest(f"{RBAC}/v1", "RoleBinding", "discovery", roleRef=reference, subjects=[subject]), namespace)
    cluster.patch(V1, "EtcdCluster", namespace, "db", {"spec": {"snapshots": [good]}})
    assert results(triad, "metrics", code=0)["Discovery RBAC"] == "ok: prometheus/metrics may discover its targets\n"
    fixed = results(triad, "db", code=0)
    assert "etcd/db is" in fixed["Health"]
    assert fixed["Buckets"].startswith("ok") and fixed["Images"] == "ok: 2 images pulled\n"


def test_support_bundle_removes_the_secrets_that_a_crashing_container_prints(triad, cluster, namespace, tmp_path):
    stored = f"{secrets.token_hex(8)}/+ &"
    inline = secrets.token_hex(8)
    script = (
        "import base64, os, sys, time, urllib.parse; value = os.environ['STORED'];"
        "print('helper', 'starts', value, base64.b64encode(b'me:' + value.encode()), urllib.parse.quote_plus(value));"
        "print(os.environ['INLINE'], open('/tls/tls.key').read(), chr(27) + '[2J', flush=True);"
        "time.sleep(600 * os.path.exists('/dev/shm/ran')); open('/dev/shm/ran', 'w'); sys.exit(3)"
    )
    operator = cluster.list_("apps/v1", "Deployment", None, "app.kubernetes.io/name=etcd-operator")[0]
    helper = {
        "name": "helper",
        "image": operator["spec"]["template"]["spec"]["containers"][0]["image"],
        "command": ["python3", "-c", script],
        "terminationMessagePolicy": "FallbackToLogsOnError",
        "securityContext": CONTAINER,
        "volumeMounts": [{"name": "server-tls", "mountPath": "/tls"}],
        "env": [
            {"name": "STORED", "valueFrom": {"secretKeyRef": {"name": "app", "key": "value"}}},
            {"name": "INLINE", "value": inline},
        ],
    }
    pod = {"containers": [helper], "terminationGracePeriodSeconds": 1}
    cluster.apply(manifest("v1", "Secret", "app", stringData={"value": stored}), namespace)
    cluster.apply(etcd("db", podTemplate={"spec": pod}), namespace)
    await_pod(cluster, namespace, "db-0", "'restartCount': 1")
    key = base64.b64decode(cluster.get("v1", "Secret", namespace, "db-server-tls")["data"]["tls.key"]).decode()
    hidden = [stored, stored[:16], inline, *key.splitlines()[1:-2]]

    triad("support-bundle", "--file", tmp_path / "logs.tar.gz")
    archive = Unpacked(tmp_path / "logs.tar.gz")
    logs = f"namespaces/{namespace}/logs/db-0"
    assert archive.leaks(hidden) == {}
    assert "helper starts [redacted]" in archive[f"{logs}/helper.previous.log"]
    assert "\\x1b[2J" in archive[f"{logs}/helper.previous.log"]
    assert "ready to serve client requests" in archive[f"{logs}/etcd.log"]
    assert "helper starts [redacted]" in archive[f"namespaces/{namespace}/Pod/db-0.yaml"]

    triad("support-bundle", "db", "--no-logs", "--file", tmp_path / "quiet.tar.gz")
    quiet = Unpacked(tmp_path / "quiet.tar.gz")
    assert quiet.leaks([*hidden, "helper starts"]) == {}
    assert not any(name.endswith(".log") for name in quiet)
