"""How real nodes reach MinIO: the plugin that the operator installs, a private CA, encryption and web identity.

The nodes run the stand-in for repository-s3 (deploy/local/images/repository_s3.py).
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from deploy.local.settings import instance_of
from tests.e2e.conftest import Kubectl
from tests.e2e.es.conftest import Search
from tests.e2e.es.test_snapshots import ALL, TAKEN_WITHIN, await_phase, await_reason
from tests.support.minio import MinIO
from tests.support.oidc import AUDIENCE

pytestmark = pytest.mark.long

BUCKET = "backups"
NEVER = "0 3 1 1 *"
NO_METADATA = {"name": "AWS_EC2_METADATA_DISABLED", "value": "true"}
JOBS = {"podTemplate": {"spec": {"containers": [{"name": "job", "env": [NO_METADATA]}]}}}


@pytest.fixture
def minio(kubectl: Kubectl, kubeconfig: str, tmp_path: Path) -> Iterator[MinIO]:
    """A server with a private CA and a versioned bucket, which trusts the cluster's ServiceAccount tokens."""
    instance = instance_of(kubeconfig)
    assert instance is not None, "pods reach this machine only in the local cluster"
    jwks = json.loads(kubectl("get", "--raw", "/openid/v1/jwks"))
    with MinIO(tmp_path, address=str(instance.host_address), jwks=jwks, tls=True) as server:
        server.create_bucket(BUCKET, versioned=True)
        yield server


def destination(search: Search, minio: MinIO, *keys: str, **more: Any) -> dict[str, Any]:
    """Create a Secret with the CA and these keys, and a ServiceAccount."""
    data = {name: (minio.keys / name).read_text() for name in ("ca.crt", *keys)}
    for kind, content in (("Secret", {"stringData": data}), ("ServiceAccount", {})):
        manifest = {"apiVersion": "v1", "kind": kind, "metadata": {"name": "minio"}, **content}
        search.cluster.apply(manifest, search.namespace)
    return {"bucket": BUCKET, "endpoint": minio.url, "pathStyle": True, "secretName": "minio", **more}


def take_snapshot(search: Search, **spec: Any) -> None:
    search.rest().ask("PUT", "/orders", {"settings": {"number_of_replicas": 0}}, timeout=120)
    search.rest().ask("PUT", "/orders/_doc/1?refresh=true", {"n": 1}, timeout=120)
    search.apply("ElasticsearchSnapshot", "one", {"clusterName": search.name, **spec})
    await_phase(search, "ElasticsearchSnapshot", "one", "Succeeded")


def test_a_snapshot_gives_7_17_the_plugin_and_the_ca_under_any_uid(
    search: Search, minio: MinIO, kubeconfig: str
) -> None:
    make_images(kubeconfig, "elasticsearch-7.17.29")
    search.create({**ALL, "podTemplate": {"spec": {"securityContext": {"runAsUser": 1000770000}}}}, version="7.17.29")
    assert search.rest().ask("GET", "/_cat/plugins?format=json") == []

    to = destination(search, minio, "access-key", "secret-key", encryption={"algorithm": "AES256"})
    take_snapshot(search, destination=to)

    assert search.rest().ask("GET", "/_cat/plugins?format=json&h=component") == [{"component": "repository-s3"}]
    (snapshot,) = search.rest().ask("GET", "/_snapshot/*/*")["snapshots"]
    assert any(key.endswith(f"/snap-{snapshot['uuid']}.dat") for key in minio.files(BUCKET)), "retention reads its lock"
    assert "geoip" in [state["feature_name"] for state in snapshot["feature_states"]]
    assert ".logs-deprecation.elasticsearch-default" in snapshot["data_streams"]
    heads = [minio.client.head_object(Bucket=BUCKET, Key=key) for key in minio.files(BUCKET)]
    assert {head.get("ServerSideEncryption") for head in heads} == {"AES256"}
    (pod,) = search.pods().values()
    search.edit(maxUnavailable=2)
    search.settle()
    assert [p["metadata"]["uid"] for p in search.pods().values()] == [pod["metadata"]["uid"]], "no second restart"


def test_nodes_and_drills_assume_a_role_and_a_wrong_one_is_reported(search: Search, minio: MinIO) -> None:
    identity = {"roleArn": minio.role_arn, "stsEndpoint": minio.url}
    to = destination(search, minio, webIdentity=identity)
    schedule = {"name": "s", "schedule": "@every 30s", "destination": to}
    search.create(ALL, serviceAccountName="minio", snapshots=[schedule], jobs=JOBS)
    search.rest().ask("PUT", "/orders/_doc/1?refresh=true", {"n": 1}, timeout=120)
    await_reason(search, "Verified")
    assert any(key.endswith("/.owner.json") for key in minio.files(BUCKET))

    def drilled() -> State:
        drill = search.read()["status"].get("drill") or {}
        return State(bool(drill.get("succeeded")), str(drill))

    search.edit(snapshots=[{**schedule, "drill": "@every 20s"}])
    eventually(drilled, TAKEN_WITHIN, "a successful drill")

    stored = {key for key in minio.files(BUCKET) if "/snap-" in key}
    wrong = {**to, "webIdentity": {**identity, "audience": "another"}}
    search.edit(snapshots=[{**schedule, "destination": wrong}])
    assert "audience" in await_reason(search, "IdentityRejected")
    assert stored and stored <= set(minio.files(BUCKET))


def test_opensearch_uses_an_injected_token_that_its_jobs_lack(search: Search, minio: MinIO, kubeconfig: str) -> None:
    """The podTemplate stands in for the webhook of EKS, which adds these variables and this volume."""
    make_images(kubeconfig, "opensearch-2.19.4")
    folder = "/var/run/secrets/eks.amazonaws.com/serviceaccount"
    variables = {"AWS_ROLE_ARN": minio.role_arn, "AWS_WEB_IDENTITY_TOKEN_FILE": f"{folder}/token"}
    injected = {
        "env": [{"name": name, "value": value} for name, value in variables.items()],
        "volumeMounts": [{"name": "aws-iam-token", "mountPath": folder}],
    }
    token = {"serviceAccountToken": {"audience": AUDIENCE, "path": "token"}}
    pod = {
        "initContainers": [{"name": "s3-access", **injected}],
        "containers": [{"name": "elasticsearch", **injected}],
        "volumes": [{"name": "aws-iam-token", "projected": {"sources": [token]}}],
    }
    search.create(
        {**ALL, "podTemplate": {"spec": pod}, "javaOptions": f"-Daws.stsEndpointOverride={minio.url}"},
        distribution="opensearch",
        version="2.19.4",
        serviceAccountName="minio",
        snapshots=[{"name": "s", "schedule": NEVER, "destination": destination(search, minio)}],
        jobs=JOBS,
    )
    take_snapshot(search)
    assert any(key.endswith("/index.latest") for key in minio.files(BUCKET))
