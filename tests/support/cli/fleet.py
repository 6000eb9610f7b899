"""A fleet with one cluster of each result, for the tests of `triad report` and for its picture."""

from common.cli.clusters import parse_reference
from common.cli.doctor.survey import Survey
from common.cli.report.collect import collect
from common.keys.core_keys import INSTALLATION
from common.keys.user_keys import RESTORE_FROM
from common.kube.errors import Forbidden
from common.kube.resource import NAMESPACE
from common.workload.installation import lease_annotations
from tests.support.cli import samples
from tests.support.recoverability import NOW, ago, drill, schedule, span, started, stream

OBJECTIVES = {"maxDataLoss": "2h", "maxRestoreTime": "10m", "maxProofAge": "8d"}
STREAMING = "ContinuousBackupHealthy=True Streaming"


class StoredObjects:
    """Answers the reads of a command from a list of objects."""

    def __init__(self, objects, now=NOW, forbidden=()):
        self.objects = objects
        self.forbidden = forbidden
        self.now = lambda: now

    def list_(self, resource, namespace, labels="", fields=""):
        if resource.plural in self.forbidden:
            raise Forbidden(403, "Forbidden", f"{resource.plural} is forbidden")
        found = (
            one for one in self.objects if (one["apiVersion"], one["kind"]) == (resource.api_version, resource.kind)
        )
        return [one for one in found if namespace in (None, one["metadata"]["namespace"])]

    def get(self, resource, namespace, name):
        if resource == NAMESPACE:
            return {}
        return next((one for one in self.list_(resource, namespace) if one["metadata"]["name"] == name), None)

    def served(self, resource):
        return {resource.plural}


def report_of(objects, **options):
    return collect(Survey(StoredObjects(objects, **options), None))


def _metadata(reference):
    namespace, name = reference.split("/")
    return {"namespace": namespace, "name": name, "uid": reference, "generation": 1, "creationTimestamp": ago("60d")}


def cluster(kind, reference, *conditions, objectives=None, **status):
    found = samples.manifest(kind, *conditions, **{"snapshots": [], **status}) | {"metadata": _metadata(reference)}
    found["metadata"]["annotations"] = started("15")
    if kind == "prometheus":
        found["metadata"]["annotations"][RESTORE_FROM] = "optional"
    else:
        found["spec"]["restoreFrom"] = {"optional": True}
    if objectives is not None:
        found["spec"]["recoveryObjectives"] = objectives
    return found


def managed(found):
    """Return the resource as the installation of `operator` has acquired it."""
    found["metadata"]["annotations"][INSTALLATION] = f"triad-system/{found['metadata']['uid']}"
    return found


def prometheus_snapshot(reference, **status):
    spec = {"prometheusName": reference.split("/")[1], "schedule": "@daily", "destination": {"bucket": "backups"}}
    head = {"apiVersion": "data.triad.dev/v1", "kind": "PrometheusSnapshot"}
    return {**head, "metadata": _metadata(reference), "spec": spec, "status": {"observedGeneration": 1, **status}}


def operator(kind, *, available=1, renewed="1s", namespaces="$(WATCHED)"):
    """Return the Deployment and the Lease of an application's operator."""
    application = parse_reference(f"{kind}/db")[0][0][0]
    arguments = [application.package, "run", "--leader-elect", f"--namespace={namespaces}"]
    watched = lease_annotations([None] if "$" in namespaces else namespaces.split(","))
    pod = {"spec": {"containers": [{"image": "triad", "args": arguments}]}}
    return [
        {
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": _metadata(f"triad-system/{application.operator_name}"),
            "spec": {"replicas": 1, "template": pod},
            "status": {"availableReplicas": available},
        },
        {
            "apiVersion": "coordination.k8s.io/v1",
            "kind": "Lease",
            "metadata": _metadata(f"triad-system/{application.operator_name}.triad.dev") | {"annotations": watched},
            "spec": {"holderIdentity": "pod", "renewTime": ago(renewed), "leaseDurationSeconds": 15},
        },
    ]


def fleet():
    hours = [{"time": ago(f"{hour}h20m"), "schedule": "hourly"} for hour in range(20)]
    days = [{"time": ago(f"{day}d9h"), "schedule": "nightly"} for day in (3, 4, 5, 6, 7, 10, 11, 12, 13)]
    nightly = {"name": "nightly", "intervalSeconds": 86400, "size": 412 << 30, "encryption": "Server"}
    shards = [
        {"time": ago(time), "shard": shard, "samplesFrom": ago(first), "samplesUntil": ago(time)}
        for shard, first, time in ((0, "15d", "9h"), (1, "4d", "9h"), (1, "15d", "6d"))
    ]
    return [
        cluster(
            "etcd",
            "payments/ledger",
            STREAMING,
            objectives=OBJECTIVES | {"maxDataLoss": "1m"},
            backupSchedules=[schedule(encryption="Client", readTime=ago("20m"))],
            snapshots=hours,
            continuousBackup=[stream("1m", "4d", lagSeconds=0, earlierWindows=[span("7d", "4d5h")])],
            copies=[{"destination": "gs://offsite/ledger", "newestSnapshotTime": ago("1h20m")}],
            drill=drill(key="payments/ledger/20260331T064000Z.db"),
        ),
        cluster(
            "es",
            "search/catalog",
            "SnapshotsSucceed=False AccessDenied Schedule nightly: access denied to s3://backups/search",
            objectives=OBJECTIVES | {"maxDataLoss": "25h"},
            backupSchedules=[schedule("3d9h", "13d9h", readTime=ago("1h"), gaps=[span("10d9h", "7d9h")], **nightly)],
            snapshots=days,
            drill=drill("4d", key="20260327t030000z-nightly", durationSeconds=510),
        ),
        cluster("etcd", "sandbox/flags", backupSchedules=[]),
        cluster("prometheus", "monitoring/main", shards=2),
        prometheus_snapshot(
            "monitoring/main",
            backupSchedules=[
                schedule("9h", "6d", name=f"shard-{n}", shard=n, size=31 << 30, readTime=ago("2h")) for n in (0, 1)
            ],
            snapshots=shards,
        ),
        *(found for kind in ("etcd", "es", "prometheus") for found in operator(kind)),
    ]
