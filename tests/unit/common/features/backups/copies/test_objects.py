"""The CronJob of a scheduled copy, in every application."""

from functools import partial

import msgspec
import pytest

from common.features.backups.api import Destination
from common.features.backups.copies.objects import copy_options
from common.features.backups.programs.entrypoint import bucket_config_of
from common.features.backups.workloads.arguments import TARGET_CREDENTIALS_DIRECTORY
from common.kube.resource import CRON_JOB
from common.storage.transfer.storage import BucketConfig
from common.testing.conformance.scenario import open_scenario
from es_operator.operator import OPERATOR as ELASTICSEARCH
from etcd_operator.operator import OPERATOR as ETCD
from prom_operator.operator import OPERATOR as PROMETHEUS
from tests.conformance.replicated.adapter import Cache
from tests.support.planning import applied, pod_templates, resource

COPY = {"schedule": "5 * * * *", "destination": {"bucket": "second", "secretName": "keys"}, "retention": {"count": 9}}
SCHEDULE = {"schedule": "@hourly", "destination": {"bucket": "first"}, "retention": {"count": 2}}


def etcd(schedule):
    return applied(ETCD, resource("EtcdCluster", "db", {"version": "3.6.16", "snapshots": [schedule | {"name": "h"}]}))


def elasticsearch(schedule):
    spec = {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 3}], "snapshots": [schedule | {"name": "h"}]}
    return applied(ELASTICSEARCH, resource("ElasticsearchCluster", "db", spec))


def prometheus(schedule):
    storage = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
    spec = {"enableAdminAPI": True, "shards": 2, "storage": storage}
    server = resource("Prometheus", "db", spec, "monitoring.coreos.com/v1")
    return applied(PROMETHEUS, resource("PrometheusSnapshot", "h", schedule | {"prometheusName": "db"}), server)


def replicated(schedule):
    with open_scenario(Cache) as scenario:
        scenario.user.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "keys"}}, plan=False)
        scenario.request("create")
        scenario.user.edit({"spec": {"snapshots": [schedule | {"name": "h"}]}})
        cron_jobs = partial(scenario.user.kubernetes.api.all, CRON_JOB)
        assert scenario.wait(120, cron_jobs)
        scenario.wait(5)
        return {f"CronJob/{found['metadata']['name']}": found for found in cron_jobs()}


@pytest.mark.parametrize("application", [etcd, elasticsearch, prometheus, replicated])
def test_a_copy_adds_one_cron_job_with_its_own_retention(application):
    before = application(SCHEDULE)
    after = application(SCHEDULE | {"copy": COPY})
    (name,) = (name for name in after.keys() - before.keys() if name.startswith("CronJob/"))
    pod = pod_templates(after)[name]["spec"]
    expected = {"--bucket=first", "--prefix=default/db", "--target-prefix=default/db", "--keep=9", "--scheduled"}
    assert expected <= set(pod["containers"][0]["args"])
    assert [volume["secret"]["secretName"] for volume in pod["volumes"] if "secret" in volume] == ["keys"]
    assert after[name]["spec"]["schedule"] == "5 * * * *"


@pytest.mark.parametrize(
    "fields",
    [
        {"bucket": "second", "endpoint": "https://s3.example.com", "pathStyle": False, "secretName": "keys"},
        {"bucket": "second", "pathStyle": True, "encryption": {"algorithm": "aws:kms", "kmsKeyId": "alias/a"}},
        {"azure": {"account": "account", "container": "second"}},
        {"volume": {"claimName": "second"}},
    ],
)
def test_the_program_reads_the_target_as_it_was_configured(fields):
    target = msgspec.convert(fields, Destination)
    config = msgspec.json.decode(copy_options(target, "p")["target"], type=BucketConfig)
    assert config == bucket_config_of(target, TARGET_CREDENTIALS_DIRECTORY)
