"""A new cluster next to the PVCs of an ECK cluster with the same name."""

from kubernetes import client as official

from tests.support.waiting import eventually

LABEL = "elasticsearch.k8s.elastic.co/cluster-name"


def test_eck_volumes_are_reported_and_left_alone(api, clusters):
    name = "elasticsearch-data-c-es-default-0"
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    pvc = {"metadata": {"name": name, "labels": {LABEL: "c"}}, "spec": spec}
    clusters.core.create_namespaced_persistent_volume_claim(clusters.namespace, pvc)
    for cluster in ("other", "c"):
        clusters.create(cluster, version="8.19.0", nodeSets=[{"name": "all", "count": 1}])
    eventually(lambda: clusters.condition("c", "EckDataMigrated").get("status") == "False")
    assert name in clusters.condition("c", "EckDataMigrated")["message"]
    assert not clusters.condition("other", "EckDataMigrated")
    live = clusters.core.read_namespaced_persistent_volume_claim(name, clusters.namespace).metadata
    assert (live.labels, live.owner_references, live.deletion_timestamp) == ({LABEL: "c"}, None, None)
    assert "es-operator" not in {entry.manager for entry in live.managed_fields}

    dismiss = {"metadata": {"annotations": {"triad.dev/ignore-earlier-backups": "true"}}}
    resource = ("data.triad.dev", "v1", clusters.namespace, "elasticsearchclusters", "c")
    official.CustomObjectsApi(api).patch_namespaced_custom_object(*resource, dismiss)
    eventually(lambda: not clusters.condition("c", "EckDataMigrated"))
