"""The spec of a copy shares nothing with the original that it could harm."""

import pytest

from common.sdk import BackupVolume, Destination, ObjectMeta
from common.workload.rehearsal_copy import REHEARSAL_UID
from es_operator.api import security, takeover, v1
from es_operator.api.versions import parse_version
from es_operator.cluster.state import TLS_OFF
from es_operator.repositories.observation import RepositoryObservation
from es_operator.restore.observation import Inventory, SnapshotContents
from es_operator.restore.selection import select
from es_operator.upgrade.rules import target_release
from es_operator.workload.objects import pod_template
from tests.support.es.observations import new, node_set, replaced, spec_of
from tests.support.es.rehearsal import COPY, copy_of

FIELDS = {
    v1.ElasticsearchClusterSpec: {
        "kept": "distribution version image imagePullPolicy imagePullSecrets secureSettings plugins maxUnavailable "
        "allowMmap restartedAt failureDetection recoveryObjectives",
        "isolated": "nodeSets config service commonMetadata tls auth serviceAccountName restoreFrom jobs "
        "podDisruptionBudget",
        "dropped": "snapshots paused kibana exporter clusterName extraServices takeover maintenanceWindows hibernated "
        "rebalancing rehearsal networkPolicy className",
    },
    v1.NodeSet: {
        "kept": "zonePlacement nodeAttributes heap javaOptions resources",
        "isolated": "name count roles zones config storage podTemplate statefulSet",
    },
    v1.Storage: {
        "kept": "storageClassName volumeAttributesClassName",
        "isolated": "size maxSize whenScaledDown whenDeleted",
    },
    takeover.StatefulSetOptions: {"kept": "claimName ephemeral", "dropped": "name serviceName"},
    security.TLS: {
        "kept": "validity names",
        "isolated": "mode plainHTTP",
        "dropped": "httpSecret issuerSecret transportSecret",
    },
    security.Auth: {"kept": "users roles", "dropped": "elasticPasswordSecret allowedNamespaces clientAddress"},
}


@pytest.mark.parametrize("struct", FIELDS)
def test_every_field_is_classified(struct):
    assert set(struct.__struct_encode_fields__) <= set(" ".join(FIELDS[struct].values()).split())


def test_copy_of_a_taken_over_cluster_has_its_own_names_and_credentials():
    spec = spec_of(
        node_set(statefulSet={"name": "logs", "serviceName": "logs-headless", "claimName": "logs"}),
        clusterName="logs",
        takeover={"transportSecret": "old"},
        extraServices=[{"name": "logs-headless"}],
        tls={"mode": "Secrets", "httpSecret": "http", "transportSecret": "transport"},
        auth={"elasticPasswordSecret": {"name": "elastic"}, "allowedNamespaces": [{"name": "shop"}]},
        networkPolicy={"http": [], "transport": [{"podSelector": {}}]},
        snapshots=[{"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups"}}],
        restoreFrom={"optional": True, "includeGlobalState": True},
        kibana={},
        hibernated=True,
        plugins=["analysis-icu"],
        secureSettings=["keys"],
    )
    copy, unchecked = copy_of(spec)
    (nodes,) = copy["nodeSets"]
    parts = {
        v1.ElasticsearchClusterSpec: copy,
        takeover.StatefulSetOptions: nodes["statefulSet"],
        security.TLS: copy["tls"],
        security.Auth: copy["auth"],
    }
    for struct, part in parts.items():
        assert part.keys().isdisjoint(FIELDS[struct]["dropped"].split())
    assert copy["restoreFrom"].keys() == {"clusterName", "indices"}
    assert (copy["tls"]["mode"], copy["plugins"], copy["secureSettings"]) == ("Own", ["analysis-icu"], ["keys"])
    assert nodes["storage"]["whenDeleted"] == "Delete"
    assert "roles" not in nodes
    assert "spec.kibana" in unchecked


def test_copy_of_a_cluster_that_runs_without_tls_has_none():
    assert copy_of(spec_of(), tls=TLS_OFF)[0]["tls"]["mode"] == "Off"


@pytest.mark.parametrize("members", [None, 1, 3])
def test_legacy_cluster_gets_a_valid_v1_copy(members):
    spec = {"master-node-replicas": 3, "data-node-replicas": 2, "client-node-replicas": 1, "zones": ["a", "b"]}
    copy, unchecked = copy_of(spec | {"nodePort": 30000}, kind="2017", members=members)
    assert copy["service"].keys().isdisjoint({"type", "nodePort"})
    assert "v1 resource" in unchecked


def test_long_name_of_a_node_set_is_shortened():
    copy, _ = copy_of(spec_of(node_set("a" * 30, zones=["eu-central-1a"])))
    assert len(copy["nodeSets"][0]["name"]) == 6


def test_nodes_of_a_copy_mount_the_backup_volume_read_only():
    access = RepositoryObservation(requested=(Destination(volume=BackupVolume(claim_name="backups")),))
    meta = ObjectMeta(name=COPY, annotations={REHEARSAL_UID: "r-1"})
    observed = replaced(new(name=COPY, s3=access), meta=meta)
    volumes = pod_template(observed, observed.layout.groups[0], target_release(observed), {})["spec"]["volumes"]
    assert {"claimName": "backups", "readOnly": True} in [volume.get("persistentVolumeClaim") for volume in volumes]


@pytest.mark.parametrize(
    ("distribution", "version", "jobs"),
    [("opensearch", "2.19.4", ".opendistro-ism-config"), ("elasticsearch", "8.19.0", ".watches-reindexed-for-8")],
)
def test_indices_with_scheduled_jobs_are_not_restored(distribution, version, jobs):
    copy, _ = copy_of(spec_of(distribution=distribution, version=version))
    data = (".ds-logs-000001", ".kibana_1", "orders")
    features = {"watcher": (jobs,)} if distribution == "elasticsearch" else {}
    snapshot = SnapshotContents(indices=(*data, jobs), data_streams=frozenset({"logs"}), features=features)
    live = Inventory(features=dict.fromkeys(features, frozenset()))
    selection = select(snapshot, live, parse_version(version), copy["restoreFrom"]["indices"])
    assert (selection.indices, selection.features) == (data, ())
