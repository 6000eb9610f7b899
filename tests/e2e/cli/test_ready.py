"""The real Helm and kubectl wait for a real cluster."""

import subprocess

from deploy.local.tools import tool

ETCD = "etcdclusters.data.triad.dev/db"
TEMPLATE = """\
apiVersion: data.triad.dev/v1
kind: EtcdCluster
metadata: {name: db}
spec:
  size: 3
  version: {{ .Values.version }}
  paused: {{ .Values.paused }}
  storage: {size: {{ .Values.size }} }
"""


def test_helm_and_kubectl_wait_until_the_spec_is_in_effect(cluster, kubectl, namespace, tmp_path):
    (tmp_path / "templates").mkdir()
    (tmp_path / "templates/db.yaml").write_text(TEMPLATE)
    (tmp_path / "Chart.yaml").write_text("{apiVersion: v2, name: db, version: 1.0.0}")
    (tmp_path / "values.yaml").write_text("{paused: false, size: 1Gi, version: 3.6.16}")

    def helm(*options):
        command = [tool("helm"), "upgrade", "--install", "db", tmp_path, "-n", namespace, "--wait", *options]
        return subprocess.run(command, capture_output=True, text=True).stderr

    def ready_pods():
        pods = cluster.pods(namespace, "app.kubernetes.io/instance=db")
        return {p["metadata"]["uid"] for p in pods if p["status"]["containerStatuses"][0]["ready"]}

    assert helm() == ""
    before = ready_pods()
    assert len(before) == 3

    kubectl("-n", namespace, "patch", ETCD, "--type=merge", '--patch={"spec":{"etcd":{"logLevel":"warn"}}}')
    kubectl("-n", namespace, "wait", "--for=condition=Ready", "--timeout=110s", ETCD)
    assert len(ready_pods() - before) == 3

    assert helm("--set=paused=true") == ""
    assert "status: Failed" in helm("--set=paused=false,version=2.3.8", "--timeout=30s")
    assert helm("--set=paused=false") == ""

    assert helm("--set=size=512Mi") == ""
    sizes = "jsonpath={.items[*].spec.resources.requests.storage}"
    assert set(kubectl("-n", namespace, "get", "pvc", "-o", sizes).split()) == {"512Mi"}
