import json

import pytest

from tests.manual.emergencies.applications import Etcd, await_output, node_of, schedules

PAGE = "emergencies/etcd-quorum.md"
MAJORITY = ("example-1", "example-2")

pytestmark = pytest.mark.timeout(1200)


@pytest.fixture
def etcd(reader):
    return Etcd(reader, "example")


def confirm(reader, reason):
    await_output(reader, "triad why example", reason)
    assert "docs/emergencies/etcd-quorum.md" in reader.follow("Confirm it")


def test_members_that_return_lose_nothing(reader, etcd, workers):
    etcd.create()
    written = etcd.write(range(10))
    node = node_of(reader, "example-2")
    image = reader.run("kubectl get pod example-1 -o jsonpath='{.spec.containers[0].image}'")
    workers.local("node", "power-off", node)
    reader.run("kubectl set image pod/example-1 etcd=docker.io/library/busybox:1.36")
    await_output(reader, "kubectl get pod example-1", "CrashLoopBackOff")

    confirm(reader, "WaitingForMembers")
    assert "busybox" in reader.follow("Bring the members back", 1)
    workers.local("node", "power-on", node)
    reader.run(f"kubectl set image pod/example-1 etcd={image}")
    reader.follow("Check the result", 1)
    assert etcd.stored() == written


def test_a_survivor_keeps_the_writes_since_the_backup(reader, etcd, workers, bucket):
    etcd.create(snapshots=schedules(bucket))
    written = etcd.write(range(10))
    reader.run("triad backup example")
    written |= etcd.write(range(10, 20))
    nodes = {pod: node_of(reader, pod) for pod in MAJORITY}
    for node in nodes.values():
        workers.local("node", "power-off", node)

    confirm(reader, "WaitingForMembers")
    for pod, node in nodes.items():
        names = {"NODE": node, "example-1": pod, "data-example-1": f"data-{pod}"}
        reader.follow("Bring the members back", 3, names=names)
    confirm(reader, "QuorumLost")
    reader.follow("Rebuild from a survivor", 1)
    reader.follow("Check the result", 1)
    recovery = json.loads(reader.follow("Check the result", 2))
    assert (recovery["source"], recovery["revisionAfter"]) == ("example-0", recovery["revisionBefore"])
    assert etcd.stored() == written
    reader.follow("Check the result", 3)


def test_a_backup_is_restored_when_all_volumes_are_lost(reader, etcd, bucket):
    etcd.create(snapshots=schedules(bucket))
    saved = etcd.write(range(10))
    reader.run("triad backup example")
    etcd.write([10])
    reader.run("kubectl delete pvc,pods --all")

    confirm(reader, "DataLost")
    reader.follow("Restore a backup", 1)
    reader.follow("Check the result", 1)
    assert json.loads(reader.follow("Check the result", 2))["source"] in bucket.objects()
    assert etcd.stored() == saved
    reader.follow("Check the result", 3)


def test_a_survivor_in_an_empty_dir_is_saved_to_a_file(reader, etcd, bucket):
    etcd.create(storage={"ephemeral": True})
    written = etcd.write(range(10))
    reader.run(f"kubectl delete pods {' '.join(MAJORITY)} --grace-period=1")

    confirm(reader, "QuorumLost")
    reader.follow("The survivor is in an emptyDir")
    bucket.write("import/etcd.db", (reader.folder / "etcd.db").read_bytes())
    imported = Etcd(reader, "imported")
    imported.create(size=1, restoreFrom={"key": "import/etcd.db", "destination": bucket.destination()})
    assert imported.stored() == written


def test_every_command_of_the_page_has_run(skipped):
    assert skipped == []
