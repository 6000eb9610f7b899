"""Velero restores a deleted namespace with all three applications, while their clients keep writing."""

from contextlib import closing

import pytest

from tests.e2e.recreation import backup
from tests.e2e.recreation.scenario import survive
from tests.e2e.recreation.test_elasticsearch import ElasticsearchApplication
from tests.e2e.recreation.test_etcd import EtcdApplication
from tests.e2e.recreation.test_prometheus import PrometheusApplication
from tests.e2e.recreation.velero import Velero


@pytest.mark.timeout(1500)
def test_velero_restores_a_namespace(cluster, namespace, bucket, tmp_path):
    kinds = (EtcdApplication, ElasticsearchApplication, PrometheusApplication)
    applications = [kind(cluster, namespace, bucket) for kind in kinds]

    def back_up_and_restore(_):
        with backup.retained_volumes(cluster, namespace) as volumes:
            velero.complete("Backup", "all", f"--include-namespaces={namespace}", "--snapshot-volumes=false")
            backup.delete_namespace(cluster, namespace)
            for volume in volumes.values():
                cluster.delete("v1", "PersistentVolume", None, volume)
                backup.await_gone(cluster, "v1", "PersistentVolume", None, volume)
            velero.complete("Restore", "all", "--from-backup=all")

    with Velero(cluster, tmp_path) as velero, closing(applications[0]):
        velero.run(bucket)
        survive(applications, back_up_and_restore)
