"""Operators with the chart's Roles, of whose watched namespaces one is deleted or hidden by RBAC."""

import json
import subprocess
import sys
from urllib.request import urlopen

from tests.integration.chart.commands import OPERATORS
from tests.integration.chart.conftest import crds_removed_afterwards, is_ready, release
from tests.integration.chart.test_operators import APPLICATIONS, create_applications

__all__ = ["crds_removed_afterwards", "release"]


def metrics_of(port):
    with urlopen(f"http://127.0.0.1:{port}/metrics", timeout=30) as response:
        return response.read().decode()


def test_operators_start_without_a_deleted_namespace_and_manage_it_when_it_returns(release, kubeconfig):
    team = release.create_namespace()
    deleted = release.create_namespace()
    release.install(watchNamespaces=[team, deleted])
    release.kubectl("delete", "namespace", deleted)

    ports = release.start(*OPERATORS.values())
    create_applications(release, team)
    gauge = f'triad_namespace_accessible{{watched_namespace="{deleted}"}}'
    assert all(f"{gauge} 0.0" in metrics_of(port) for port in ports)
    assert release.logs().count(f"Skipping namespace {deleted}") == len(ports)
    doctor = subprocess.run(
        [sys.executable, "-m", "common.cli", "doctor", "-A", f"--kubeconfig={kubeconfig}"],
        capture_output=True,
        text=True,
    )
    assert f"watches namespace {deleted}, which does not exist" in " ".join(doctor.stdout.split())

    release.kubectl("create", "namespace", deleted)
    release.install(watchNamespaces=[team, deleted])
    create_applications(release, deleted)
    assert all(f"{gauge} 1.0" in metrics_of(port) for port in ports)


def test_namespace_is_not_reconciled_while_one_of_its_caches_cannot_be_filled(release):
    team = release.create_namespace()
    limited = release.create_namespace()
    release.install(watchNamespaces=[team, limited])
    roles = release.cluster.list_("rbac.authorization.k8s.io/v1", "Role", limited)
    (role,) = (role for role in roles if "etcd-operator" in role["metadata"]["name"])
    patch = ("patch", "role", role["metadata"]["name"], "-n", limited, "-p")
    rules = [
        r | {"verbs": ["get", "patch"]} if "persistentvolumeclaims" in r["resources"] else r for r in role["rules"]
    ]
    release.kubectl(*patch, json.dumps({"rules": rules}))
    release.start("etcd-operator")

    for namespace in (limited, team):
        release.kubectl("create", "-n", namespace, "-f-", stdin=APPLICATIONS.partition("---")[0])
    release.wait_for("apps/v1", "StatefulSet", team, "db")
    untouched = release.cluster.get("data.triad.dev/v1", "EtcdCluster", limited, "db")
    assert "conditions" not in untouched["status"]
    assert "annotations" not in untouched["metadata"]

    release.kubectl(*patch, json.dumps({"rules": role["rules"]}))
    release.wait_for("apps/v1", "StatefulSet", limited, "db")


def test_operator_without_any_namespace_is_not_ready_until_one_returns(release):
    team = release.create_namespace()
    release.install(watchNamespaces=[team])
    release.kubectl("delete", "rolebindings", "--all", "-n", team)
    port = release.launch("etcd-operator")
    release.eventually(lambda: "Caches are filled" in release.logs())
    assert not is_ready(port)

    release.install(watchNamespaces=[team])
    release.eventually(lambda: is_ready(port))
    release.kubectl("create", "-n", team, "-f-", stdin=APPLICATIONS.partition("---")[0])
    release.wait_for("apps/v1", "StatefulSet", team, "db")
