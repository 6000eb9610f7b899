"""The checks of manifest files agree with the API server, which explains its rejections with a sentence too."""

import json

import pytest

from common.cli.applications import applications
from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.errors import Invalid
from common.manifests.check import check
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
