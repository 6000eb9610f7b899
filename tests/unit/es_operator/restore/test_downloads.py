import pytest

from common.sdk import Destination
from es_operator.restore.downloads import downloads

HTTPS = ("", 443)
PROXY = {"s3.client.default.proxy": {"host": "proxy", "port": 3128}}


@pytest.mark.parametrize(
    ("fields", "endpoints"),
    [
        ({}, set()),
        ({"version": "7.17.29"}, {HTTPS}),
        ({"distribution": "opensearch", "version": "2.19.1"}, {HTTPS}),
        ({"plugins": ["analysis-icu", "org.example:plugin:1.0"]}, {HTTPS}),
        ({"plugins": ["http://mirror:8081/icu.zip", "file:///plugins/own.zip"]}, {("mirror", 8081)}),
        ({"nodeSets": [{"config": PROXY}]}, {("proxy", 3128)}),
    ],
)
def test_what_a_node_downloads(fields, endpoints):
    spec = {"distribution": "elasticsearch", "version": "8.19.0", "nodeSets": [], **fields}
    assert downloads(spec, [Destination(bucket="backups")]) == endpoints
