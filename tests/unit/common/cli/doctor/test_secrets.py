"""The Secrets to which the spec of each kind refers."""

import pytest

from common.cli.clusters import parse_reference
from common.cli.doctor.secrets import secret_references
from common.cli.features.cluster import Cluster

SCHEDULE = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups", "secretName": "s3"}}
PROMETHEUS = {
    "secrets": ["mounted"],
    "volumes": [{"name": "a", "secret": {"secretName": "volume"}}, {"secret": {"secretName": "x", "optional": True}}],
    "additionalScrapeConfigs": {"name": "maybe", "key": "k", "optional": True},
    "remoteWrite": [
        {
            "url": "https://example.com",
            "basicAuth": {"username": {"name": "login", "key": "user"}, "password": {"name": "login", "key": "word"}},
            "tlsConfig": {"ca": {"configMap": {"name": "ca", "key": "ca.crt"}}},
        }
    ],
}
INLINE = {
    "scheduler-enabled": True,
    "bucket-name": "b-1",
    "repo-authentication": {"access-key": "a", "secret-key": "b"},
}


@pytest.mark.parametrize(
    ("kind", "spec", "expected"),
    [
        ("etcd", {"size": 3, "version": "3.6.16", "snapshots": [SCHEDULE]}, {"s3": set()}),
        ("es", {"version": "8.19.0", "nodeSets": [{"name": "a", "count": 1}], "secureSettings": ["k"]}, {"k": set()}),
        ("es-legacy", {"master-node-replicas": 1, "data-node-replicas": 1, "snapshot": INLINE}, {}),
        ("prometheus", PROMETHEUS, {"mounted": set(), "volume": set(), "login": {"user", "word"}}),
        ("alertmanager", {"configSecret": "routes"}, {"routes": set()}),
        ("thanosruler", {"queryConfig": {"name": "query", "key": "q.yaml"}}, {"query": {"q.yaml"}}),
    ],
)
def test_only_required_secrets_that_the_user_provides_count(kind, spec, expected):
    application, found = parse_reference(f"{kind}/db")[0][0]
    cluster = Cluster(application, found, {"metadata": {"name": "db", "namespace": "shop"}, "spec": spec})
    assert secret_references(cluster) == expected
