"""The operators reconcile with exactly the permissions and settings that the chart gives them."""

import dataclasses
import sys

import pytest

from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.resource import Resource
from common.resources.crd import build_crd
from common.resources.register import RegistrationError, register
from etcd_operator.api.v1 import KIND
from tests.integration.chart.commands import DEPLOY, MONITORING, OPERATORS, REPOSITORY, parse, run

MIRROR = "mirror.example:5000/a/b"
RBAC_DENIAL = "is forbidden: User"
MONITORING_API = "monitoring.coreos.com/v1"
APPLICATIONS = """
apiVersion: data.triad.dev/v1
kind: EtcdCluster
metadata: {name: db}
spec: {size: 1, version: 3.6.16, restoreFrom: {destination: {bucket: backups, endpoint: "http://127.0.0.1:1"}}}
---
apiVersion: data.triad.dev/v1
kind: ElasticsearchCluster
metadata: {name: logs}
spec: {version: 8.19.0, nodeSets: [{name: all, count: 1}]}
---
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: main}
spec: {podMonitorSelector: {}, ruleSelector: {}, ruleNamespaceSelector: {matchLabels: {alerts: wanted}}}
"""
STATEFUL_SETS = ("db", "logs-es-all", "prometheus-main")
RULE = """
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: rule}
spec: {groups: [{name: group, rules: [{alert: Down, expr: up == 0}]}]}
"""


def create_applications(release, namespace):
    release.kubectl("create", "-n", namespace, "-f-", stdin=APPLICATIONS)
    return [release.wait_for("apps/v1", "StatefulSet", namespace, name) for name in STATEFUL_SETS]


@pytest.mark.parametrize(("major", "cluster_wide"), [(3, False), (4, True)])
def test_install_upgrade_and_uninstall(release, major, cluster_wide):
    team = release.create_namespace()
    values = {"major": major, "monitoring": MONITORING, "watchNamespaces": [] if cluster_wide else [team]}
    release.install(**values)
    release.start(*OPERATORS.values())
    created = create_applications(release, team)
    assert RBAC_DENIAL not in release.logs()

    release.install(**values)
    assert release.cluster.get(MONITORING_API, "PodMonitor", release.namespace, "etcd-operator")
    assert release.cluster.get(MONITORING_API, "PrometheusRule", release.namespace, "triad-etcd")

    release.uninstall()
    assert release.cluster.get("apps/v1", "Deployment", release.namespace, "etcd-operator") is None
    for metadata in (stateful_set["metadata"] for stateful_set in created):
        (owner,) = metadata["ownerReferences"]
        assert release.cluster.get(owner["apiVersion"], owner["kind"], team, owner["name"])
        assert (
            release.cluster.get("apps/v1", "StatefulSet", team, metadata["name"])["metadata"]["uid"] == metadata["uid"]
        )


def test_operators_reconcile_with_roles_alone_and_a_mirror(release):
    team = release.create_namespace()
    labelled, unwatched = (release.create_namespace(alerts="wanted") for _ in range(2))
    crds = "---\n".join(run(sys.executable, "-m", name.replace("-", "_"), "crds") for name in OPERATORS.values())
    release.kubectl("apply", "--server-side", "--force-conflicts", "-f-", stdin=crds)
    names = {crd["metadata"]["name"] for crd in parse(crds)}
    release.eventually(lambda: names <= set(release.kubectl("api-resources", "-o=name").split()))
    for namespace in (team, labelled, unwatched):
        release.kubectl("create", "-n", namespace, "-f-", stdin=RULE)
    release.kubectl("create", "-n", unwatched, "-f-", stdin=APPLICATIONS)
    release.kubectl("create", "-n", labelled, "-f", DEPLOY / "elasticsearch/examples/2017.yaml")
    secrets = [{"name": "login"}, {"name": "mirror-login"}]

    release.install(
        watchNamespaces=[team, labelled], crds={"install": False}, registryMirror=MIRROR, imagePullSecrets=secrets
    )
    release.start(*OPERATORS.values())

    for stateful_set in create_applications(release, team):
        pod = stateful_set["spec"]["template"]["spec"]
        assert all(c["image"].startswith(f"{MIRROR}/") for c in pod["containers"] + pod.get("initContainers", []))
        assert pod["imagePullSecrets"] == secrets
    (job,) = release.eventually(lambda: release.cluster.list_("batch/v1", "Job", team))
    assert job["spec"]["template"]["spec"]["containers"][0]["image"].startswith(f"{REPOSITORY}:")
    assert job["spec"]["template"]["spec"]["imagePullSecrets"] == secrets

    # These depend on cluster-scoped kinds: CRDs, labels of Namespaces, and CSIDrivers.
    assert release.wait_for(MONITORING_API, "PodMonitor", team, "db")
    (rule_file,) = release.wait_for("v1", "ConfigMap", team, "prometheus-main-rulefiles-0")["data"]
    assert rule_file.startswith(labelled)
    legacy = release.wait_for("apps/v1", "StatefulSet", labelled, "es-data-example-es-cluster-us-east-1c")
    assert legacy["spec"]["volumeClaimTemplates"][0]["spec"]["storageClassName"] == "us-east-1c"

    assert release.cluster.list_("apps/v1", "StatefulSet", unwatched) == []
    assert RBAC_DENIAL not in release.logs()


async def test_missing_crds_are_named_with_the_remedy(release, monkeypatch):
    release.install(watchNamespaces=[release.namespace], crds={"install": False})
    monkeypatch.setenv("TRIAD_INSTALL_CRDS", "false")
    groups = ("data.triad.dev", "absent.triad.dev")
    crds = [
        build_crd([dataclasses.replace(KIND, resource=Resource(group, "v1", "Ghost", "ghosts"))]) for group in groups
    ]
    async with Client(load_client_config(release.kubeconfig_of("etcd-operator"))) as client:
        with pytest.raises(RegistrationError, match=r"ghosts.data.triad.dev, ghosts.absent.triad.dev.*kubectl create"):
            await register(client, crds, "etcd-operator")
