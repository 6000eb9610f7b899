"""Routine operations on Elasticsearch, under client load."""

import base64
import os
import time
from contextlib import contextmanager

import pytest

from common.features.certificates import secret_annotations
from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.parse import parse_certificate
from common.features.certificates.spec import Subject
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import Search, _nothing_lost
from tests.e2e.es.rest_client import PlainWriter

YEAR = 365 * 86400
NEVER = [{"schedule": "0 0 29 2 *", "duration": "1m", "timeZone": "Asia/Tokyo"}]


@pytest.fixture
def search(cluster, namespace):
    return Search(cluster, namespace)


def nodes(count, **storage):
    fast_start = "-XX:TieredStopAtLevel=1"
    return {"name": "a", "count": count, "javaOptions": fast_start, "storage": {"whenDeleted": "Delete", **storage}}


def volumes(search):
    found = search.cluster.list_("v1", "PersistentVolumeClaim", search.namespace)
    return [(c["spec"]["storageClassName"], c.get("status", {}).get("capacity", {}).get("storage")) for c in found]


def writer(search, index, replicas):
    settings = {"number_of_shards": 2, "number_of_replicas": replicas}
    search.rest().ask("PUT", f"/{index}", {"settings": settings}, timeout=120)
    slow = PlainWriter(search.rest(), index)
    slow.period = 0.2
    return slow


@contextmanager
def load(search, *replicas):
    """Write to one index for each replica count, and check that every acknowledged document exists afterwards."""
    first, *others = replicas
    with _nothing_lost(writer(search, f"replicas-{first}", first)):
        if others:
            with load(search, *others):
                yield
        else:
            yield


def await_condition(search, type_, reason, seconds=300):
    def reported():
        found = search.condition(type_)
        current = found.get("observedGeneration") == search.read()["metadata"]["generation"]
        return State(current and found["reason"] == reason, f"{found}; {search.condition('Progressing')}")

    eventually(reported, seconds, f"{type_} with reason {reason}")


def move(search, count, other_class):
    """Return the numbers of nodes that Elasticsearch reported during the move, and its colors."""
    uuid = search.uuid()
    samples = set()

    def moved():
        samples.add(search.answers())
        done = volumes(search) == [(other_class, "400Mi")] * count and search.condition("Ready")["status"] == "True"
        return State(done, f"{volumes(search)}; {search.condition('Progressing').get('message')}")

    search.edit(nodes(count, size="400Mi", storageClassName=other_class))
    eventually(moved, 700, "the move")
    assert search.rest().ask("GET", "/_cluster/state/version")["cluster_uuid"] == uuid
    assert not [name for name in search.read()["metadata"]["annotations"] if "volume-move" in name]
    return {size for _, size in samples if size}, {color for color, size in samples if size}


def test_nodes_move_to_smaller_volumes_of_another_class(search, other_class, kill_after_each_step):
    search.create(nodes(3, size="1Gi"))
    kills = kill_after_each_step("es_operator")
    with load(search, 0, 1):
        search.settle()
        sizes, colors = move(search, 3, other_class)
    print(f"killed {len(kills)} times")
    assert (sizes, colors) == ({3, 4}, {"green"})


def test_single_node_with_an_unassigned_replica_moves_in_a_window(search, other_class):
    """The installed operator runs this move, so that its permissions are checked."""
    search.create(nodes(1, size="1Gi"), maintenanceWindows=NEVER)
    with load(search, 0, 1):
        search.edit(nodes(1, size="400Mi", storageClassName=other_class))
        await_condition(search, "Ready", "MaintenancePending")
        assert volumes(search) == [("standard", "1Gi")]
        search.edit(maintenanceWindows=[])
        sizes, colors = move(search, 1, other_class)
    assert sizes == {1, 2}
    assert "red" not in colors


def test_volume_grows_before_it_fills(search, kill_after_each_step):
    search.create(nodes(1, size="400Mi", maxSize="2Gi"), maintenanceWindows=NEVER)
    kills = kill_after_each_step("es_operator")
    rest = search.rest()
    settings = {
        "number_of_replicas": 0,
        "translog.flush_threshold_size": "8mb",
        "merge.policy.max_merged_segment": "8mb",
    }
    rest.ask("PUT", "/large", {"settings": settings, "mappings": {"enabled": False}}, timeout=120)
    documents = 0
    with load(search, 0):
        while (disk := rest.ask("GET", "/_cat/allocation?format=json&bytes=mb")[0]) and int(disk["disk.used"]) < 420:
            rest.ask("POST", "/large/_doc", {"data": base64.b85encode(os.urandom(400_000)).decode()}, timeout=60)
            documents += 1
            time.sleep(1.5 if int(disk["disk.percent"]) > 80 else 0)
    rest.ask("POST", "/large/_refresh", timeout=60)
    print(f"killed {len(kills)} times; {volumes(search)}")
    assert rest.ask("GET", "/large/_count")["count"] == documents
    assert volumes(search) != [("standard", "400Mi")]


def test_hibernation_keeps_every_acknowledged_write(search, kill_after_each_step):
    search.create(nodes(3, size="400Mi"))
    kills = kill_after_each_step("es_operator")
    uuid = search.uuid()
    with load(search, 0, 1):
        search.settle()
        search.edit(hibernated=True)
        await_condition(search, "Ready", "Hibernated")
        assert (search.pods(), len(search.claims())) == ({}, 3)
        search.edit(hibernated=False)
        search.settle()
    print(f"killed {len(kills)} times")
    assert search.rest().ask("GET", "/_cluster/state/version")["cluster_uuid"] == uuid
    assert "enable" not in str(search.rest().ask("GET", "/_cluster/settings"))


def test_resuming_replaces_expired_certificates_and_ca(search):
    search.create(nodes(2, size="400Mi"))
    with load(search, 1):
        time.sleep(5)
    documents = search.rest().documents("replicas-1")
    search.edit(hibernated=True)
    await_condition(search, "Ready", "Hibernated")
    search.edit(paused=True)
    await_condition(search, "Paused", "SpecPaused")
    expire_certificates(search)
    search.edit(paused=False, hibernated=False)
    search.settle()
    assert search.rest().documents("replicas-1") == documents


def expire_certificates(search):
    """Replace the CA and the certificates with some from 30 years ago."""
    then = time.time() - 30 * YEAR
    ca = generate_ca("expired", then)
    info = parse_certificate(ca.certificate)
    assert info.not_after < time.time()
    for name in ("find-es-ca", "find-es-http-tls", "find-es-transport-tls"):
        old = search.cluster.get("v1", "Secret", search.namespace, name)["metadata"]["annotations"]
        pair = ca
        annotations = secret_annotations.ca_annotations(info, (info.key_id,), 1, "")
        if name != "find-es-ca":
            pair = issue_certificate(ca, Subject(common_name=name, server=True, client=True), then, YEAR)
            subject = old[secret_annotations.SUBJECT]
            annotations = secret_annotations.leaf_annotations(parse_certificate(pair.certificate), subject, 1)
        files = {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": ca.certificate}
        data = {key: base64.b64encode(value).decode() for key, value in files.items()}
        patch = {"metadata": {"annotations": annotations}, "data": data}
        search.cluster.patch("v1", "Secret", search.namespace, name, patch)
