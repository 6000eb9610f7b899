"""The destinations for which a cluster gets credentials."""

import base64
import zlib

from msgspec.structs import replace

from common.features.classes.backups.grant import recorded_grant
from common.resources.decode import with_class_record
from etcd_operator.api import v1
from tests.support.class_backups import S3, etcd_cluster, resource


def accepted(cluster):
    spec = cluster.spec_json
    return replace(
        cluster, status=cluster.status | {"lastAcceptedSpec": base64.b64encode(zlib.compress(spec)).decode()}
    )


def moved(cluster, bucket):
    return etcd_cluster({"destination": S3 | {"bucket": bucket}}, "team-a", cluster)


def buckets(cluster):
    return [place.bucket for place in recorded_grant(cluster).places]


def test_a_destination_keeps_its_credentials_until_a_spec_without_it_is_accepted():
    cluster = moved(accepted(moved(None, "first")), "rejected")
    assert buckets(cluster) == ["rejected", "first"]
    cluster = moved(cluster, "third")
    assert buckets(cluster) == ["third", "first"]
    assert buckets(accepted(cluster)) == ["third"]


def test_a_record_that_is_imported_into_another_namespace_grants_only_that_one():
    imported = with_class_record(resource(v1.KIND, "db", {}, "team-b"), moved(None, "backups").class_record)
    assert recorded_grant(imported).namespace == "team-b"
