"""A cluster that admits pods as OpenShift does, and a MinIO server that trusts its ServiceAccount tokens.

`make openshift-test` starts the cluster. The operators run under the same policy as the applications.
"""

import json
import os
import subprocess
from pathlib import Path

import pytest
from kubernetes.client.exceptions import ApiException

from deploy.install.cluster import Cluster
from deploy.install.operators import NAMESPACE as OPERATORS_NAMESPACE
from deploy.install.operators import operators
from deploy.install.waiting import State, eventually
from deploy.local.settings import instance_of
from tests.e2e.dump import dump
from tests.support.minio import MinIO

UID = 1000700000
# Pod Security Admission covers the rest of the SCC: capabilities, privilege escalation, seccomp and volume types.
RESTRICTED = {"test.triad.dev/restricted": "true", "pod-security.kubernetes.io/enforce": "restricted"}


def probe_pod(**ids):
    security = {"runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}, **ids}
    limited = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
    spec = {"securityContext": security, "containers": [{"name": "c", "image": "busybox", "securityContext": limited}]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "probe"}, "spec": spec}


def rejection(cluster, pod):
    """Why the API server rejects a pod in a dry run; empty if it admits it."""
    try:
        cluster.request("POST", cluster.path("v1", "Pod", "default"), pod, query={"dryRun": "All"})
    except ApiException as error:
        return str(error.body)
    return ""


@pytest.fixture(scope="session")
def cluster():
    cluster = Cluster(os.environ["KUBECONFIG"])
    cluster.apply_file(Path(__file__).with_name("restricted-v2.yaml"))
    cluster.patch("v1", "Namespace", None, "default", {"metadata": {"labels": RESTRICTED}})
    cluster.request("POST", "/api/v1/namespaces", {"metadata": {"name": OPERATORS_NAMESPACE, "labels": RESTRICTED}})

    def enforced():
        fixed = rejection(cluster, probe_pod(runAsUser=65532))
        omitted = rejection(cluster, probe_pod())
        return State("runAsUser must be in the range" in fixed and not omitted, omitted or fixed)

    eventually(enforced, 60, "the admission policies")
    for installation in operators():
        installation.apply(cluster)
    for installation in operators():
        installation.wait(cluster)
    yield cluster
    cluster.close()


@pytest.fixture(scope="session")
def minio(cluster, tmp_path_factory):
    """MinIO with a private CA, on the machine's end of the link to the cluster's network namespace."""
    instance = instance_of(cluster.kubeconfig)
    jwks = json.loads(subprocess.check_output([instance.folder / "bin" / "kubectl", "get", "--raw", "/openid/v1/jwks"]))
    with MinIO(tmp_path_factory.mktemp("minio"), address=str(instance.host_address), jwks=jwks, tls=True) as server:
        yield server


@pytest.fixture
def namespace(cluster, request):
    name = request.node.callspec.id
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": RESTRICTED}})
    failures = request.session.testsfailed
    yield name
    if request.session.testsfailed > failures:
        dump(cluster, operators(), (name,), request.node.nodeid)
    cluster.delete("v1", "Namespace", None, name)
