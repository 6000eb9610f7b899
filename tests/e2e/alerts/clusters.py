"""The healthy and the faulty resources of the test. Each has a name of its own."""

from ipaddress import IPv4Address

from tests.e2e.alerts.pipeline import MONITORING, manifest
from tests.e2e.es.conftest import NODE
from tests.support.certificates import ca, certificate, secret_data

V1 = "data.triad.dev/v1"
OFTEN = "@every 45s"
RARELY = "@every 24h"
DAY_SECONDS = 86400
NO_NODE = {"example.com/pool": "none"}
SMALL = {"requests": {"cpu": "10m"}}
JOBS = {"podTemplate": {"spec": {"containers": [{"name": "job", "resources": SMALL}]}}}


def etcd(name, **spec):
    base = {"size": 1, "version": "3.6.16", "storage": {"size": "1Gi"}, "resources": SMALL, "jobs": JOBS}
    return manifest(V1, "EtcdCluster", name, spec=base | spec)


def elasticsearch(name, **spec):
    base = {"version": "8.19.0", "nodeSets": [NODE | {"name": "all", "count": 1}], "jobs": JOBS}
    return manifest(V1, "ElasticsearchCluster", name, spec=base | spec)


def postgres(name, **spec):
    base = {"size": 1, "version": "17.9", "storage": {"size": "1Gi"}, "resources": SMALL}
    return manifest("example.triad.dev/v1", "PostgresCluster", name, spec=base | spec)


def prometheus(name, **spec):
    storage = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
    return manifest(MONITORING, "Prometheus", name, spec={"storage": storage, **spec})


def schedule(when, destination, **fields):
    return [{"name": "all", "schedule": when, "destination": destination, **fields}]


def quiet(bucket):
    """Yield the resources that must raise no alert."""
    copy = {"schedule": RARELY, "destination": bucket.destination("copies")}
    yield etcd("healthy", snapshots=schedule(RARELY, bucket.destination(), continuous=True, drill=RARELY, copy=copy))
    yield etcd("resumed", snapshots=schedule(OFTEN, bucket.destination()))
    yield elasticsearch("hibernated-es", hibernated=True)
    yield postgres("hibernated-postgres", hibernated=True, snapshots=schedule(OFTEN, bucket.destination()))
    server = prometheus("hibernated-prometheus")
    server["metadata"]["annotations"] = {"triad.dev/hibernated": "true"}
    yield server


def standby(namespace, bucket):
    source = {"destination": bucket.destination(f"{namespace}/healthy")}
    return etcd("standby", standby=source, snapshots=schedule(OFTEN, bucket.destination()))


def failing_backups(bucket):
    """Yield one cluster of each application, whose bucket does not exist."""
    missing = bucket.destination() | {"bucket": "missing"}
    copy = {"schedule": OFTEN, "destination": bucket.destination("failing")}
    yield etcd("etcd", snapshots=schedule(OFTEN, missing, continuous=True, drill=OFTEN, copy=copy))
    yield elasticsearch("es", snapshots=schedule(OFTEN, missing))
    yield postgres("postgres", snapshots=schedule(OFTEN, missing))
    yield prometheus("prometheus")
    snapshot = {"prometheusName": "prometheus", "schedule": OFTEN, "destination": missing}
    yield manifest(V1, "PrometheusSnapshot", "prometheus", spec=snapshot)


def other_faults(namespace, bucket):
    yield etcd("pending", podTemplate={"spec": {"nodeSelector": NO_NODE}})
    yield etcd("overdue", snapshots=schedule(OFTEN, bucket.destination()))
    yield etcd("rotated", tls={"validity": "24h"})
    yield _expiring_secret(namespace)
    secrets = dict.fromkeys(("peerSecret", "serverSecret", "clientSecret"), "expiring")
    unlabelled = etcd("provided", tls={"mode": "Secrets", **secrets})
    del unlabelled["metadata"]["labels"]
    yield unlabelled
    tls = {
        "cert": {"secret": {"name": "expiring", "key": "tls.crt"}},
        "keySecret": {"name": "expiring", "key": "tls.key"},
    }
    yield prometheus("web", web={"tlsConfig": tls})


def _expiring_secret(namespace):
    issuer = ca("company")
    services = (f"*.provided.{namespace}.svc", f"provided-client.{namespace}.svc")
    names = [*services, *(f"{name}.cluster.local" for name in services), "localhost", IPv4Address("127.0.0.1")]
    leaf = certificate("root", issuer, names=names, valid=(-85 * DAY_SECONDS, 5 * DAY_SECONDS))
    data = {key: value.decode() for key, value in secret_data(leaf, issuer).items()}
    return manifest("v1", "Secret", "expiring", stringData=data)
