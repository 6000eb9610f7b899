"""`status`, `why` and `doctor` agree on a server that keeps running out of memory. The test writes the statuses."""

import time
from contextlib import closing

import pytest

from common.cli.api import Api
from common.cli.applications import applications
from common.cli.doctor.run import run_checks
from common.cli.doctor.survey import Survey
from common.cli.features.status import Facts
from common.cli.status.detail import Live, describe
from common.cli.status.explain import explain
from common.cli.status.overview import overview
from common.kube.config import load_client_config
from common.resources.crd import build_crds
from common.text import timestamp
from postgres_operator.application import POSTGRES
from tests.integration.cli.test_status import mark_pod, stateful_set
from tests.support.cli import samples
from tests.support.waiting import eventually


@pytest.fixture
def postgres(kubeconfig, cluster, tmp_path, monkeypatch):
    """Registers the example application."""
    metadata = tmp_path / "example-1.dist-info"
    metadata.mkdir()
    (metadata / "entry_points.txt").write_text(
        "[triad.applications]\npostgres = postgres_operator.application:POSTGRES"
    )
    monkeypatch.syspath_prepend(tmp_path)
    applications.cache_clear()
    (crd,) = build_crds([POSTGRES.kind])
    cluster.apply(crd)
    with closing(Api(load_client_config(kubeconfig), 30)) as api:
        eventually(lambda: POSTGRES.kind.resource.plural in api.served(POSTGRES.kind.resource))
    yield {"apiVersion": POSTGRES.kind.resource.api_version, "kind": "PostgresCluster", "spec": {"version": "17.9"}}
    cluster.delete_manifest(crd, "default")
    applications.cache_clear()


@pytest.mark.parametrize("kind", ["etcd", "es", "prometheus", "postgres"])
def test_loop_is_reported_while_the_container_is_up(kubeconfig, cluster, namespace, request, kind):
    def write_status(api_version, kind, name, status):
        path = cluster.path(api_version, kind, namespace, name) + "/status"
        cluster.request("PATCH", path, {"status": status}, content_type="application/merge-patch+json")

    def health():
        return next(found for found in run_checks(Survey(api, namespace, "db"), jobs=False) if found.check == "Health")

    manifest = (
        samples.manifest("etcd") | request.getfixturevalue(kind) if kind == "postgres" else samples.manifest(kind)
    )
    status = manifest.pop("status")
    cluster.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}}, namespace)
    cluster.apply(stateful_set(cluster.apply(manifest, namespace), 3), namespace)
    write_status(manifest["apiVersion"], manifest["kind"], "db", status)
    for ordinal in range(3):
        mark_pod(cluster, namespace, f"db-{ordinal}", ready=True)

    with closing(Api(load_client_config(kubeconfig), 30)) as api:
        assert health().result == "ok"
        killed = {"reason": "OOMKilled", "exitCode": 137, "finishedAt": timestamp(time.time())}
        container = {"name": "main", "ready": True, "restartCount": 4, "state": {"running": {}}}
        write_status("v1", "Pod", "db-1", {"containerStatuses": [container | {"lastState": {"terminated": killed}}]})

        (live,) = Survey(api, namespace).clusters
        why = explain(api, live)
        for verdict in (why, describe(api, live, lambda *_: Live(Facts())), overview(api, namespace)["items"][0]):
            assert (verdict["state"], verdict["blockers"][0]["reason"]) == ("Degraded", "OutOfMemoryLoop")
        finding = health()
        assert finding.result == "failed"
        assert why["blockers"][0]["message"] in finding.message
        assert why["blockers"][0]["remedy"] in finding.remedy
