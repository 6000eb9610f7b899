"""The checks of manifest files agree with the API server, which explains its rejections with a sentence too."""

import json
from contextlib import nullcontext

import pytest

from common.cli.applications import applications
from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.errors import ApiError, Invalid
from common.kube.resource import CONFIG_MAP, SECRET
from common.manifests import sizes
from common.manifests.check import check
from common.manifests.document import Document, Position
from common.manifests.read import read_manifests

KINDS = {(k.resource.api_version, k.resource.kind): k for app in applications() for k in app.operator().kinds}
CLUSTERS = {
    "EtcdCluster": {"version": "3.6.16"},
    "ElasticsearchCluster": {"version": "8.19.0", "nodeSets": [{"name": "a"}]},
}


def schedule(retention=None, **destination):
    destination = {"bucket": "backups", **destination}
    return {
        "snapshots": [{"name": "a", "schedule": "@daily", "destination": destination, "retention": retention or {}}]
    }


@pytest.fixture(params=CLUSTERS)
def submit(request, cluster, kubeconfig, namespace, tmp_path):
    """Returns the findings for a spec, and the API server's objection to it."""
    kind = KINDS["data.triad.dev/v1", request.param]

    async def run(spec):
        manifest = {"apiVersion": kind.resource.api_version, "kind": kind.resource.kind}
        manifest |= {"metadata": {"name": "a", "namespace": namespace}, "spec": CLUSTERS[request.param] | spec}
        (tmp_path / "a.json").write_text(json.dumps(manifest))
        [document] = read_manifests([str(tmp_path)])
        async with Client(load_client_config(kubeconfig)) as client:
            try:
                await client.create(manifest, kind.resource)
            except Invalid as error:
                return check(document, kind), str(error)
        return check(document, kind), ""

    return run


@pytest.mark.parametrize(
    "spec", [{"tls": {"mode": "Disabled"}}, {"tls": {"validity": "52w"}, **schedule({"maxAge": "30d"})}]
)
async def test_days_weeks_and_disabled_are_accepted(submit, spec):
    assert await submit(spec) == ([], "")


async def test_an_invalid_string_gets_the_same_example_from_both(submit):
    findings, objection = await submit(schedule({"maxAge": "1 month"}, bucket="s3://a/b", endpoint="minio:9000"))
    assert len(findings) == 3
    for finding in findings:
        assert finding.field in objection
        assert finding.message.partition(". Did you mean")[0].replace("Expected", "expected") in objection
    assert "^" not in objection


ETCD = KINDS["data.triad.dev/v1", "EtcdCluster"].resource
LIMITS = {
    "etcd": (
        ETCD,
        sizes.MAX_OBJECT_BYTES,
        2000,
        lambda text: {"spec": {"version": "3.6.16", "podTemplate": {"a": text}}},
    ),
    "etcd, escaped": (
        ETCD,
        sizes.MAX_OBJECT_BYTES // 6,
        400,
        lambda text: {"spec": {"version": "3.6.16", "podTemplate": {"a": "<" * len(text)}}},
    ),
    "request": (CONFIG_MAP, sizes.MAX_REQUEST_BYTES // 6, 100, lambda text: {"data": {"a": "\x01" * len(text)}}),
    "ConfigMap": (CONFIG_MAP, sizes.MAX_DATA_BYTES, 0, lambda text: {"data": {"a": text}}),
    "Secret": (SECRET, sizes.MAX_DATA_BYTES, 0, lambda text: {"stringData": {"a": text}}),
    "annotations": (SECRET, sizes.MAX_ANNOTATION_BYTES - 1, 0, lambda text: {"metadata": {"annotations": {"a": text}}}),
}
"""The kind, the limit in characters, the room for the rest of the object, and its content."""


@pytest.mark.filterwarnings("ignore:Sending a large body:ResourceWarning")
@pytest.mark.parametrize("exceeds", [False, True])
@pytest.mark.parametrize("case", LIMITS)
async def test_size_limits_are_those_of_the_api_server(cluster, kubeconfig, namespace, case, exceeds):
    resource, limit, room, content = LIMITS[case]
    manifest = {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": {}}
    manifest |= content("x" * (limit + 1 if exceeds else limit - room))
    manifest["metadata"] |= {"name": "large", "namespace": namespace}
    assert any(finding.error for finding in sizes.check_size(Document(manifest, "", Position(0)))) == exceeds
    async with Client(load_client_config(kubeconfig)) as client:
        with pytest.raises(ApiError, match=r"(?i)too ?(large|long)") if exceeds else nullcontext():
            await client.create(manifest, resource)
