"""Minor version upgrades and downgrades of real members, while clients write, read and watch."""

from __future__ import annotations

import asyncio
import json
import urllib.request
from collections.abc import Callable
from typing import Any

import pytest
from aetcd import rpc

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.etcd.conftest import CLIENT_PORT, Etcd

STORAGE = {"size": "1Gi"}
UPGRADE_PATH = ("3.4.23", "3.5.35", "3.6.16", "3.7.3")
OLD = "3.5.35"
NEW = "3.6.16"
MISSING = "3.6.99"
LONGEST_GAP = 10.0  # seconds, over fifteen restarts; test_figures.py has a stricter limit for three
FAILED = 0.001  # of all requests, after a retry


@pytest.fixture(scope="module", autouse=True)
def every_release(kubeconfig: str) -> None:
    """Load the releases of the upgrade path, and two that are too old to upgrade from directly."""
    make_images(kubeconfig, *(f"etcd-{version}" for version in (*UPGRADE_PATH, "3.5.21", "3.6.8")))


def image(pod: dict[str, Any]) -> str:
    return str(pod["spec"]["containers"][0]["image"]).rpartition(":v")[2]


def images(etcd: Etcd) -> set[str]:
    return {image(p) for p in etcd.pods().values()}


def reported_versions(etcd: Etcd) -> set[tuple[str, str]]:
    """Return the server version and the cluster version that each member reports."""
    found = set()
    for pod in etcd.pods().values():
        url = f"http://{pod['status']['podIP']}:{CLIENT_PORT}/version"
        with urllib.request.urlopen(url, timeout=5) as answer:
            reported = json.load(answer)
        found.add((reported["etcdserver"], reported["etcdcluster"].rpartition(".")[0]))
    return found


def downgrade_is_closed(etcd: Etcd) -> bool:
    """Whether no downgrade is in progress, in which case etcd validates a new one."""

    async def asked() -> bool:
        channel = rpc.insecure_channel(f"{etcd.address()}:{CLIENT_PORT}")
        minor = int(etcd.read()["status"]["clusterVersion"].rpartition(".")[2])
        request = rpc.DowngradeRequest(action="VALIDATE", version=f"3.{minor - 1}.0")
        try:
            await rpc.MaintenanceStub(channel).Downgrade(request, timeout=5)
        except rpc.AioRpcError as refused:
            assert "downgrade job in progress" in (refused.details() or ""), refused
            return False
        finally:
            await channel.close()
        return True

    return asyncio.run(asked())


def order(etcd: Etcd, goes: str) -> list[str]:
    """Return the pods in the order in which they were restarted, according to the events."""
    events = etcd.cluster.list_("events.k8s.io/v1", "Event", etcd.namespace)
    recorded = sorted(
        (e["eventTime"], e["note"]) for e in events if e["reason"] == "RestartMember" and goes in e["note"]
    )
    return [note.split()[1] for _, note in recorded]


def event_messages(etcd: Etcd, reason: str) -> list[str]:
    return [e["note"] for e in etcd.cluster.list_("events.k8s.io/v1", "Event", etcd.namespace) if e["reason"] == reason]


def is_at_version(etcd: Etcd, version: str) -> Callable[[], bool]:
    def went() -> bool:
        status = etcd.read()["status"]
        return bool(status["currentVersion"] == version and version.startswith(f"{status['clusterVersion']}."))

    return went


@pytest.mark.long
def test_full_upgrade_path_up_and_down_under_load(etcd: Etcd) -> None:
    etcd.create(size=3, version=UPGRADE_PATH[0], storage=STORAGE)
    first = etcd.member_ids()
    with etcd.clients() as load:
        at = UPGRADE_PATH[0]
        for version in (*UPGRADE_PATH[1:], *reversed(UPGRADE_PATH[1:-1])):
            etcd.edit(version=version)
            etcd.settle(3, is_at_version(etcd, version))
            assert reported_versions(etcd) == {(version, version.rpartition(".")[0])}
            assert etcd.read()["status"]["targetVersion"] == ""
            assert set(order(etcd, f"from {at} to {version} (member")) == set(first)
            assert downgrade_is_closed(etcd)
            at = version
    assert etcd.member_ids() == first
    assert any("3.4.23 to 3.5.35; no snapshot was taken first" in note for note in event_messages(etcd, "Applied"))
    figures = load.metrics.summary()
    print(figures)
    assert figures["failed_after_retry"] <= FAILED * figures["requests"]
    assert figures["longest_gap_s"] < LONGEST_GAP


@pytest.mark.long
@pytest.mark.parametrize(
    ("start", "asked", "between", "why"),
    [
        ("3.5.21", "3.6.16", "3.5.35", "3.5.26 or later; upgrade one step at a time: 3.5.21 -> 3.5.35 -> 3.6.16"),
        ("3.6.8", "3.7.3", "3.6.16", "3.6.11 or later; upgrade one step at a time: 3.6.8 -> 3.6.16 -> 3.7.3"),
        ("3.5.35", "3.7.3", "3.6.16", "upgrade one step at a time: 3.5.35 -> 3.6.16 -> 3.7.3"),
    ],
)
def test_rejected_version_change_suggests_a_valid_path(
    etcd: Etcd, start: str, asked: str, between: str, why: str
) -> None:
    etcd.create(size=1, version=start, storage=STORAGE)
    before = etcd.pods()["db-0"]["metadata"]["uid"]
    etcd.edit(version=asked)

    def refused() -> State:
        found = etcd.condition("Degraded")
        return State(found.get("reason") == "UpgradeRefused" and why in found["message"], str(found))

    eventually(refused, 60)
    assert etcd.pods()["db-0"]["metadata"]["uid"] == before
    for version in (between, asked):
        etcd.edit(version=version)
        etcd.settle(1, is_at_version(etcd, version))
    assert {reported[0] for reported in reported_versions(etcd)} == {asked}


def test_upgrade_to_a_missing_image_stops_at_one_member_and_is_reverted(etcd: Etcd) -> None:
    etcd.create(size=3, version=OLD, storage=STORAGE)
    first = etcd.member_ids()
    before = {name: p["metadata"]["uid"] for name, p in etcd.pods().items()}
    with etcd.clients():
        etcd.edit(version=MISSING)

        def stalled() -> State:
            found = etcd.condition("Degraded")
            return State(found.get("reason") == "UpgradeStalled", str(found))

        eventually(stalled, 120)
        recorded = etcd.condition("Degraded")["message"]
        assert "Image" in recorded
        assert f"set it back to {OLD}" in recorded
        changed = {name for name, p in etcd.pods().items() if p["metadata"]["uid"] != before[name]}
        assert len(changed) == 1
        assert etcd.ready() == 2
        etcd.edit(version=OLD)
        etcd.settle(3, lambda: etcd.ready() == 3)
    assert images(etcd) == {OLD}
    kept = {name for name, p in etcd.pods().items() if p["metadata"]["uid"] == before[name]}
    assert kept == set(before) - changed
    assert etcd.member_ids() == first


@pytest.mark.long
def test_downgrade_is_reverted_after_its_first_member(etcd: Etcd) -> None:
    etcd.create(size=3, version=NEW, storage=STORAGE)
    first = etcd.member_ids()
    with etcd.clients():
        etcd.edit(version=OLD)
        eventually(lambda: State(OLD in images(etcd), str(images(etcd))), 120)
        etcd.edit(version=NEW)
        etcd.settle(3, lambda: images(etcd) == {NEW} and etcd.ready() == 3)
    assert reported_versions(etcd) == {(NEW, "3.6")}
    assert downgrade_is_closed(etcd)
    assert event_messages(etcd, "CancelDowngrade") == ["Cancelling the downgrade"]
    assert etcd.member_ids() == first


def test_snapshot_precedes_each_minor_upgrade_if_a_destination_is_set(etcd: Etcd, bucket: Bucket) -> None:
    schedule = {"name": "rarely", "schedule": "@every 24h", "destination": bucket.destination()}
    etcd.create(size=1, version=OLD, storage=STORAGE, snapshots=[schedule])
    etcd.edit(version=NEW)
    etcd.settle(1, is_at_version(etcd, NEW))
    (taken,) = bucket.manifests()
    assert (taken["version"], taken["schedule"]) == (OLD, "")
    etcd.edit(version=OLD)
    etcd.settle(1, is_at_version(etcd, OLD))
    assert [m["version"] for m in bucket.manifests()] == [OLD, NEW]
    assert not any("no snapshot was taken" in note for note in event_messages(etcd, "Applied"))


@pytest.mark.long
def test_v2_data_stops_the_first_member_and_the_others_keep_running(etcd: Etcd) -> None:
    env = [{"name": "ETCD_ENABLE_V2", "value": "true"}]
    template = {"spec": {"containers": [{"name": "etcd", "env": env}]}}
    # Every few writes, a member saves the v2 data to a snapshot file, which the next version rejects.
    etcd.create(size=3, version=OLD, storage=STORAGE, etcd={"snapshotCount": 5}, podTemplate=template)
    put(etcd, 30)
    etcd.edit(version=NEW)

    def is_(reason: str) -> State:
        found = etcd.condition("Degraded")
        return State(found.get("reason") == reason, str(found))

    eventually(lambda: is_("UpgradeRefused"), 60)
    etcd.edit(podTemplate=None)
    eventually(lambda: is_("UpgradeStalled"), 180)
    assert "disallowed custom content in v2store" in etcd.condition("Degraded")["message"]
    assert etcd.ready() == 2
    etcd.edit(version=OLD)
    etcd.settle(3, lambda: images(etcd) == {OLD} and etcd.ready() == 3)


def put(etcd: Etcd, keys: int) -> None:
    url = f"http://{etcd.address()}:{CLIENT_PORT}/v2/keys/k"
    for number in range(keys):
        request = urllib.request.Request(f"{url}{number}", data=b"value=x", method="PUT")
        # A Service may have no endpoints for a moment after its pods are ready.
        eventually(lambda request=request: State(bool(urllib.request.urlopen(request, timeout=5).read()), ""), 30)
