"""The spec of a rehearsal's copy."""

import pytest

from common.control.metadata.sources import own_entries
from common.sdk import Refused
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.rehearsal.objects import NOT_LOADED_FIELDS, check_access
from tests.support.prom.observations import prometheus
from tests.support.prom.rehearsal import COPY, Rehearsed, pod_of

KEPT = """
    additionalArgs allowOverlappingBlocks automountServiceAccountToken baseImage configMaps disableCompaction dnsConfig
    dnsPolicy enableAdminAPI enableFeatures enableOTLPReceiver enableRemoteWriteReceiver enableServiceLinks
    evaluationInterval exemplars externalUrl hostAliases hostUsers image imagePullPolicy imagePullSecrets listenLocal
    logFormat logLevel maximumStartupDurationSeconds minReadySeconds nodeSelector podManagementPolicy portName
    prometheusRulesExcludedFromEnforce query queryLogFile reloadStrategy remoteWriteReceiverMessageVersions resources
    routePrefix ruleNamespaceSelector ruleQueryOffset ruleSelector rules runtime schedulerName secrets securityContext
    serviceAccountName sha shardRetentionPolicy tag terminationGracePeriodSeconds tolerations tsdb version volumeMounts
    walCompression web
"""
ISOLATED = {
    "affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "zone"}]}},
    "containers": [{"name": "uploader", "image": "thanos"}],
    "hostNetwork": True,
    "initContainers": [{"name": "uploader", "image": "thanos"}],
    "paused": True,
    "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain"},
    "podMetadata": {"annotations": {"prometheus.io/scrape": "true"}},
    "priorityClassName": "critical",
    "replicas": 0,
    "retention": "1h",
    "retentionPercentage": 50,
    "retentionSize": "1GB",
    "serviceName": "custom",
    "shards": 3,
    "storage": {"volumeClaimTemplate": {"spec": {"volumeName": "original"}}},
    "thanos": {"objectStorageConfig": {"name": "bucket", "key": "config"}},
    "topologySpreadConstraints": [{"topologyKey": "zone"}],
    "updateStrategy": {"type": "OnDelete"},
    "volumes": [{"name": "shared", "persistentVolumeClaim": {"claimName": "original"}}],
}


def test_every_field_is_classified():
    assert sorted((*KEPT.split(), *ISOLATED, *NOT_LOADED_FIELDS)) == sorted(PrometheusSpec.__struct_encode_fields__)


@pytest.mark.parametrize("field", ISOLATED)
def test_an_isolated_field_does_not_reach_the_copy(field):
    assert Rehearsed().copy({field: ISOLATED[field]}).get(field) != ISOLATED[field]


def test_members_limits_the_replicas_and_keeps_the_shards():
    spec = Rehearsed(replicas=2, shards=3).copy(members=1)
    assert (spec["replicas"], spec["shards"]) == (1, 3)


def test_an_edit_without_a_version_keeps_the_running_one():
    assert Rehearsed(version="v2.53.3").copy({"version": ""})["version"] == "v2.53.3"


def test_an_edit_that_the_server_does_not_load_is_reported():
    cluster = Rehearsed()
    cluster.copy({"remoteWrite": [{"url": "http://write.invalid"}]})
    assert "The edit of spec.remoteWrite is validated, but its effect is not rehearsed" in cluster.unchecked


def test_commands_and_patches_of_the_sidecar_are_dropped():
    cluster = Rehearsed(
        thanos={},
        containers=[
            {"name": "prometheus", "image": "own", "command": ["sh", "-c"], "args": ["prometheus"], "lifecycle": {}},
            {"name": "config-reloader", "args": ["--reload-url=http://prometheus-operated:9090/-/reload"]},
            {"name": "thanos-sidecar", "resources": {}},
        ],
    )
    spec = cluster.copy()
    assert "thanos" not in spec
    assert spec["containers"] == [{"name": "prometheus", "image": "own"}, {"name": "config-reloader"}]
    assert "spec.containers[prometheus].command is not set" in cluster.unchecked


def test_an_unmanaged_configuration_is_checked_from_the_secret_of_the_original():
    volumes = pod_of(Rehearsed(serviceMonitorSelector=None).start())["spec"]["volumes"]
    assert {"name": "config", "secret": {"secretName": "prometheus-p"}} in volumes


def test_the_copy_has_the_common_metadata_that_nothing_selects():
    cluster = Rehearsed()
    original = prometheus(**cluster.spec)
    original["metadata"]["annotations"] = {"triad.dev/common-metadata": "labels: {team: a, role: metrics}"}
    cluster.put(original)
    cluster.copy(selected_labels={"role"})
    assert own_entries(cluster.server()).labels == cluster.server().metadata.labels == {"team": "a"}


@pytest.mark.parametrize("edited", [{}, {"ruleSelector": {}}, {"ruleNamespaceSelector": {"matchLabels": {"a": "b"}}}])
def test_the_copy_selects_no_more_in_other_namespaces_than_the_template(edited):
    everything = {"ruleSelector": {}, "ruleNamespaceSelector": {}}
    spec = Rehearsed(**everything).copy(edited=edited)
    assert {field: spec[field] for field in everything if spec[field] is not None} == edited


@pytest.mark.parametrize("storage", [None, {"emptyDir": {}}, {"volumeClaimTemplate": {"metadata": {"name": "other"}}}])
def test_an_edit_that_leaves_the_volumes_fails_at_once(storage):
    with pytest.raises(Refused, match="empty volumes"):
        Rehearsed().copy({"storage": storage})


def test_a_mount_finds_the_data_volume_under_the_name_of_the_original():
    pod = pod_of(Rehearsed(volumeMounts=[{"name": "prometheus-p-db", "mountPath": "/logs"}]).start())
    volumes = {mount["mountPath"]: mount["name"] for mount in pod["spec"]["containers"][0]["volumeMounts"]}
    assert volumes["/logs"] == volumes["/prometheus"]


def test_an_invalid_template_names_its_field():
    with pytest.raises(Refused, match=r"spec\.template\.replicas"):
        Rehearsed().copy({"replicas": "two"})


def test_a_server_on_localhost_stays_there_and_admits_no_check():
    assert Rehearsed(listenLocal=True).copy()["listenLocal"]
    with pytest.raises(Refused, match="listenLocal"):
        Rehearsed(listenLocal=True).copy(has_check=True)


def test_the_check_gets_a_url_for_each_shard():
    cluster = Rehearsed(shards=2, routePrefix="/prom/", web={"tlsConfig": {"certFile": "/c", "keyFile": "/k"}})
    cluster.copy()
    first, every = check_access(cluster.server().metadata, cluster.server().spec).env
    assert first["value"] == f"https://prometheus-{COPY}-0.prometheus-{COPY}.default.svc:9090/prom"
    assert every["value"].split() == [first["value"], first["value"].replace("-0.", "-shard-1-0.")]
