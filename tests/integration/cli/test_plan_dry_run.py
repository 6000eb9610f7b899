"""What `triad plan` expects an object to become is what a real apply stores, whichever tool manages the object."""

import json
import shutil
import subprocess
from contextlib import closing
from pathlib import Path

import pytest

from common.cli.api import Api
from common.cli.preview.dry_run import dry_run
from common.cli.preview.merge import visible
from common.kube.config import load_client_config
from common.kube.resource import SECRET, Resource
from common.manifests.document import Document, Position
from etcd_operator.api.v1 import KIND
from tests.support.cli import user_kubeconfig

SCHEDULE = {"name": "daily", "schedule": "0 3 * * *", "destination": {"bucket": "backups"}}
FIRST = {
    "version": "3.6.5",
    "storage": {"size": "2Gi", "whenDeleted": "Delete"},
    "podTemplate": {"metadata": {"annotations": {"a": "1", "b": "2"}}},
    "snapshots": [SCHEDULE],
}
SECOND = {
    "version": "3.6.16",
    "storage": {"size": "2Gi"},
    "podTemplate": {"metadata": {"annotations": {"a": "\U0001f680\u2028"}}},
    "snapshots": [{**SCHEDULE, "schedule": "0 4 * * *"}],
}
TOOLS = {
    "kubectl": [],
    "kubectl --server-side": ["--server-side"],
    "Argo CD": ["--field-manager=argocd-controller"],
    "Argo CD with server-side apply": ["--server-side", "--field-manager=argocd-controller"],
    "Flux": ["--server-side", "--field-manager=kustomize-controller"],
}


def etcd(spec, **metadata):
    metadata = {"name": "db", **metadata}
    return {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "metadata": metadata, "spec": spec}


@pytest.fixture
def kubectl(kubeconfig, namespace):
    own = Path(kubeconfig).parent / "bin" / "kubectl"
    program = str(own) if own.exists() else shutil.which("kubectl")

    def run(*arguments, manifest=None):
        command = [program, f"--kubeconfig={kubeconfig}", "-n", namespace, *arguments, "-o", "json"]
        text = json.dumps(manifest, ensure_ascii=False).replace("\u2028", "\\u2028")
        return json.loads(subprocess.run(command, input=text, check=True, stdout=subprocess.PIPE, text=True).stdout)

    return run


@pytest.fixture
def expect(cluster, namespace, tmp_path):
    """Returns the outcome of a manifest for a user with this ClusterRole."""

    def outcome(role, manifest, resource=KIND.resource, kind=KIND):
        access = load_client_config(user_kubeconfig(cluster, namespace, tmp_path / role, role))
        with closing(Api(access, 30)) as api:
            return dry_run(api, resource, namespace, Document(manifest, "db.yaml", Position(1)), kind)

    return outcome


@pytest.mark.parametrize("flags", TOOLS.values(), ids=TOOLS)
def test_removed_fields_go_and_those_of_other_managers_stay(kubectl, expect, flags):
    kubectl("apply", "-f", "-", *flags, manifest=etcd(FIRST, labels={"team": "a"}))
    kubectl("scale", "etcdclusters.data.triad.dev/db", "--replicas=5")
    patch = {"spec": {"paused": True, "podTemplate": {"metadata": {"annotations": {"restarted": "now"}}}}}
    kubectl(
        "patch", "etcdclusters.data.triad.dev/db", "--type=merge", "--field-manager=triad-cli", "-p", json.dumps(patch)
    )

    by_server = expect("admin", etcd(SECOND))
    local = expect("view", etcd(SECOND))
    stored = kubectl("apply", "-f", "-", *flags, manifest=etcd(SECOND))

    assert (stored["spec"]["size"], stored["spec"]["paused"]) == (5, True)
    assert stored["spec"]["podTemplate"]["metadata"]["annotations"].keys() == {"a", "restarted"}
    assert (visible(by_server.after), by_server.messages) == (visible(stored), ())
    assert visible(local.after) == visible(stored)
    assert local.after["metadata"]["generation"] == stored["metadata"]["generation"]
    assert local.messages == ("You may not patch etcdclusters, so the API server has not validated the manifest.",)
    assert not expect("admin", etcd(SECOND)).changed
    assert not expect("view", etcd(SECOND)).changed


def test_helm_removes_what_its_chart_set_and_keeps_its_markers(kubectl, expect):
    markers = {"labels": {"app.kubernetes.io/managed-by": "Helm"}, "annotations": {"meta.helm.sh/release-name": "r"}}
    stored = kubectl("create", "-f", "-", "--field-manager=helm", manifest=etcd(FIRST, **markers))
    assert not expect("admin", etcd(FIRST)).changed
    after = expect("admin", etcd(SECOND)).after
    assert "whenDeleted" not in after["spec"].get("storage", {})
    assert visible(after)["metadata"] == visible(stored)["metadata"]


def test_nothing_is_removed_from_an_object_that_was_never_applied(kubectl, expect):
    kubectl("create", "-f", "-", manifest=etcd(FIRST))
    expected = expect("admin", etcd(SECOND)).after
    assert visible(expected) == visible(kubectl("apply", "-f", "-", manifest=etcd(SECOND)))
    assert expected["spec"]["storage"]["whenDeleted"] == "Delete"


def test_conflict_of_a_server_side_apply_is_noted(kubectl, expect):
    kubectl("apply", "-f", "-", "--server-side", manifest=etcd({**FIRST, "size": 3}))
    kubectl("scale", "etcdclusters.data.triad.dev/db", "--replicas=5")
    outcome = expect("admin", etcd({**FIRST, "size": 3}))
    assert outcome.after["spec"]["size"] == 3
    assert "must force conflicts" in outcome.messages[0]


def test_new_object_gets_the_same_defaults_locally(kubectl, expect):
    outcomes = [expect(role, etcd(FIRST)) for role in ("admin", "view")]
    stored = kubectl("apply", "-f", "-", manifest=etcd(FIRST))
    assert [visible(outcome.after) for outcome in outcomes] == [visible(stored)] * 2


def test_secret_with_string_data(kubectl, expect):
    def secret(**data):
        return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "stringData": data}

    kubectl("apply", "-f", "-", manifest=secret(a="1", b="2"))
    assert not expect("admin", secret(a="1", b="2"), SECRET, None).changed
    expected = expect("admin", secret(a="3"), SECRET, None).after
    assert visible(expected) == visible(kubectl("apply", "-f", "-", manifest=secret(a="3")))
    assert "You may not get secrets" in expect("view", secret(a="3"), SECRET, None).unknown


def test_kind_without_a_crd_is_new(expect):
    absent = Resource("absent.triad.dev", "v1", "EtcdCluster", "etcdclusters")
    outcome = expect("admin", {**etcd(FIRST), "apiVersion": absent.api_version}, absent)
    assert outcome.changed
    assert outcome.messages[0].startswith("The CRD of EtcdCluster is not installed")
