import msgspec
import pytest

from common.features.backups.api import Destination
from common.features.backups.workloads.backup_access import backup_access

KEYS = {"pair": {"access-key", "secret-key"}, "ca": {"ca.crt"}, "sas": {"sas-token"}, "json": {"credentials.json"}}
CLOUD = ("", 443)
STORE = {"bucket": "backups", "endpoint": "http://store:9000"}
AZURE = {"azure": {"account": "account", "container": "backups"}}
ROLE = {"roleArn": "arn:aws:iam::1:role/db", "stsEndpoint": "http://sts:80"}


def access(destination, job_pods=None):
    return backup_access([msgspec.convert(destination, Destination)], KEYS, job_pods)


@pytest.mark.parametrize(
    ("destination", "endpoints", "metadata_service", "identity"),
    [
        ({"bucket": "backups", "secretName": "pair"}, {CLOUD}, False, False),
        ({"bucket": "backups"}, {CLOUD}, True, True),
        ({**STORE, "secretName": "pair"}, {("store", 9000)}, False, False),
        ({**STORE, "secretName": "pair", "serviceAccountName": "jobs"}, {("store", 9000)}, False, True),
        ({**STORE, "secretName": "ca"}, {("store", 9000), CLOUD}, True, True),
        ({**STORE, "webIdentity": ROLE}, {("store", 9000), ("sts", 80)}, False, True),
        ({**AZURE, "secretName": "sas"}, {CLOUD}, False, False),
        ({**AZURE, "secretName": "ca"}, {CLOUD}, True, True),
        ({"gcs": {"bucket": "backups"}, "secretName": "json"}, {CLOUD}, False, False),
        ({"volume": {"claimName": "backups"}}, set(), False, False),
    ],
)
def test_what_a_destination_needs(destination, endpoints, metadata_service, identity):
    found = access(destination)
    assert found.reach.endpoints == endpoints
    assert (found.reach.metadata_service, found.needs_identity) == (metadata_service, identity)


def test_the_proxy_of_the_jobs_is_reachable():
    env = [{"name": "HTTPS_PROXY", "value": "http://proxy:3128"}, {"name": "NO_PROXY", "value": "other"}]
    found = access({**STORE, "secretName": "pair"}, {"spec": {"containers": [{"name": "job", "env": env}]}})
    assert found.reach.endpoints == {("store", 9000), ("proxy", 3128)}
