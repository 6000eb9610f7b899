"""Argo CD and Flux install triad and the three applications from Git, as docs/gitops.md describes.

Each test needs a new cluster without operators: `make gitops-test`.
"""

import os
import time
from contextlib import closing

from deploy.install.cluster import Cluster
from deploy.install.operators import NAMESPACE as OPERATORS_NAMESPACE
from deploy.install.operators import operators
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.dump import dump
from tests.e2e.prom.conftest import account
from tests.e2e.recreation.application import SCHEDULE_NAME, V1
from tests.e2e.recreation.backup import bound_volumes
from tests.e2e.recreation.test_elasticsearch import ElasticsearchApplication
from tests.e2e.recreation.test_etcd import EtcdApplication
from tests.e2e.recreation.test_prometheus import PrometheusApplication
from tests.gitops.repository import served_repository
from tests.support.writes import write_requests

NAMESPACE = "databases"
QUIET_SECONDS = 300
SETTLE_SECONDS = 60  # for what follows Ready, such as the first check of each pod's volume
SYNC_SECONDS = 600
YEARLY = f"0 0 1 {(time.gmtime().tm_mon + 5) % 12 + 1} *"  # in half a year, so that no snapshot starts during the test
ITEMS = set(range(20))
OVERLAY = {
    "apiVersion": "kustomize.config.k8s.io/v1beta1",
    "kind": "Kustomization",
    "resources": [f"../triad/{name}" for name in ("etcd", "elasticsearch", "prometheus")],
}


def manifests(applications):
    for application in applications:
        spec = application.spec()
        if "snapshots" in spec:
            spec["snapshots"][0]["schedule"] = YEARLY
        else:
            schedule = {"prometheusName": application.name, "destination": application.bucket.destination()}
            yield _manifest(V1, "PrometheusSnapshot", SCHEDULE_NAME, schedule | {"schedule": YEARLY})
        yield _manifest(application.api_version, application.kind, application.name, spec)


def _manifest(api_version, kind, name, spec):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": NAMESPACE}, "spec": spec}


def sync(tool, commit):
    began = time.monotonic()
    eventually(lambda: tool.state(commit), SYNC_SECONDS, f"the sync of {commit}")
    print(f"Synced and healthy after {time.monotonic() - began:.0f} s")


def stay_quiet(cluster, tool, commit):
    """The tool keeps checking for drift. Only its own resources and events may be written."""

    def events():
        found = (*cluster.list_("v1", "Event", NAMESPACE), *cluster.list_("v1", "Event", OPERATORS_NAMESPACE))
        return {(event["metadata"]["resourceVersion"], event.get("reason")) for event in found}

    time.sleep(SETTLE_SECONDS)
    before = write_requests(cluster, dry_runs=False)
    reported = events()
    end = time.monotonic() + QUIET_SECONDS
    while time.monotonic() < end:
        eventually(lambda: tool.state(commit), 10, "no drift")
        time.sleep(2)
    writes = write_requests(cluster, dry_runs=False) - before
    print(f"Writes in {QUIET_SECONDS} s: {dict(writes)}")
    written = {resource for _, resource in writes} - {"events"}
    assert written, "the tool did not check for drift"
    assert written <= tool.own_resources
    assert not events() - reported


def install_prune_and_sync(cluster, tool, repository):
    assert not any(installation.pods(cluster) for installation in operators())
    for name in (NAMESPACE, OPERATORS_NAMESPACE):
        cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    bucket = Bucket(cluster, NAMESPACE)
    bucket.create()
    bucket.give_access(cluster, NAMESPACE)
    kinds = (EtcdApplication, ElasticsearchApplication, PrometheusApplication)
    applications = etcd, _, prometheus = [kind(cluster, NAMESPACE, bucket) for kind in kinds]
    account(cluster, NAMESPACE)
    prometheus.create_certificate()
    desired = {"databases/applications.yaml": list(manifests(applications))}
    other = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "other", "namespace": NAMESPACE}}
    commit = repository.commit({"operators/kustomization.yaml": [OVERLAY], "databases/other.yaml": [other], **desired})

    tool.run()
    tool.follow(repository)
    sync(tool, commit)
    with closing(etcd):
        for application in applications:
            application.log_in()
            for number in sorted(ITEMS):
                application.write("first", number)
                time.sleep(0.01)  # Prometheus keeps one sample per millisecond
        volumes = bound_volumes(cluster, NAMESPACE)
        stay_quiet(cluster, tool, commit)

        sync(tool, repository.commit(dict.fromkeys(desired)))
        eventually(lambda: State(not cluster.pods(NAMESPACE, ""), "pods exist"), SYNC_SECONDS, "the prune")
        sync(tool, repository.commit(desired))
        for application in applications:
            application.settle()
            eventually(lambda a=application: _connects(a), 60, "a login with the original credentials")
            assert application.stored("first") == ITEMS, application.kind
        assert bound_volumes(cluster, NAMESPACE) == volumes


def _connects(application):
    if isinstance(application, EtcdApplication):
        return application.logs_in()
    application.connect()
    return State(True, "connected")


def run_scenario(tool_type, folder):
    (folder / "tool").mkdir()
    with (
        closing(Cluster(os.environ["KUBECONFIG"])) as cluster,
        served_repository(folder / "git") as repository,
        tool_type(cluster, folder / "tool") as tool,
    ):
        try:
            install_prune_and_sync(cluster, tool, repository)
        except BaseException:
            dump(cluster, operators(), (NAMESPACE,), tool_type.__name__)
            raise
