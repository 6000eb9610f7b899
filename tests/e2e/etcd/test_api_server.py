"""The etcd of a real kube-apiserver is imported while it is written to, and then recovered after an accident."""

from __future__ import annotations

import time
from contextlib import ExitStack, closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from deploy.install.waiting import TIMEOUT_FACTOR, State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.etcd.api_server import ConfigMapWriter, api_server, identity
from tests.e2e.etcd.conftest import CLIENT_PORT, V1, Etcd, LocalOperator
from tests.e2e.etcd.import_sources import IGNORED, bitnami_source
from tests.e2e.etcd.test_restore import PLAIN, STORAGE, VERSION, ask, keys_of, schedules
from tests.e2e.installed import Installed

SOURCE = "source"
PHASE_TIMEOUT_SECONDS = 400
POLL_SECONDS = 0.02  # short enough to see a phase that lasts for one reconcile


def source_objects(etcd: Etcd) -> set[str]:
    """Return the UIDs of the source's pods and PVCs that are not being deleted."""
    kinds = ("Pod", "PersistentVolumeClaim")
    found = (one["metadata"] for kind in kinds for one in etcd.cluster.list_("v1", kind, etcd.namespace))
    return {meta["uid"] for meta in found if SOURCE in meta["name"] and "deletionTimestamp" not in meta}


def kill_in_each_phase(etcd: Etcd, operator: Installed | LocalOperator, killed: list[str], until: str) -> None:
    """Kill the operator as soon as the import enters a phase, up to and including `until`."""
    deadline = time.monotonic() + PHASE_TIMEOUT_SECONDS * TIMEOUT_FACTOR
    while until not in killed:
        status = etcd.read().get("status", {}).get("import") or {}
        if status.get("phase") and status["phase"] not in killed:
            operator.kill()
            killed.append(status["phase"])
        assert time.monotonic() < deadline, f"The import did not reach {until}: {status}"
        time.sleep(POLL_SECONDS)


def assert_never_ready(etcd: Etcd, pod: str) -> None:
    status = etcd.pods()[pod]["status"]
    ready = next(condition for condition in status["conditions"] if condition["type"] == "Ready")
    assert ready["status"] == "False"
    assert ready["lastTransitionTime"] <= status["containerStatuses"][0]["state"]["running"]["startedAt"]


def await_backup_of_current_revision(etcd: Etcd) -> None:
    with closing(keys_of(etcd)) as keys:
        revision = keys.put("marker", "")

    def streamed() -> State:
        streams = etcd.read()["status"].get("continuousBackup", [])
        return State(any(stream.get("lastRevision", 0) >= revision for stream in streams), str(streams))

    eventually(streamed, 180, f"the backup of revision {revision}")


@pytest.mark.long
def test_api_server_loses_nothing_in_an_import_and_recovers_deleted_objects(
    etcd: Etcd, operator: Installed | LocalOperator, bucket: Bucket, tmp_path: Path
) -> None:
    source = bitnami_source(SOURCE, etcd.namespace, VERSION)
    source_url = f"http://{source.start(etcd.cluster, etcd.namespace)}"
    untouched = source_objects(etcd)
    spec = {
        "version": VERSION,
        "storage": STORAGE,
        "tls": PLAIN,
        "snapshots": schedules(bucket, continuous=True),
        # With the right port, the checks pass before the phase Checking is ever reported.
        "importFrom": {"endpoints": [source.endpoint.replace(":2379", ":2380")], "ignore": IGNORED},
    }
    killed: list[str] = []
    with ExitStack() as servers:
        old = servers.enter_context(api_server(tmp_path, source_url))
        with ConfigMapWriter(old) as writer:
            writer.await_write()
            manifest = {"apiVersion": V1, "kind": "EtcdCluster", "metadata": {"name": etcd.name}, "spec": spec}
            etcd.cluster.apply(manifest, etcd.namespace)
            kill_in_each_phase(etcd, operator, killed, until="Checking")
            etcd.edit(importFrom={"endpoints": [source.endpoint]})
            kill_in_each_phase(etcd, operator, killed, until="ReadyForCutover")
            assert_never_ready(etcd, "db-2")  # the learner, which would reject every request of a connection

            # As with any control plane, a server with the new address starts before the old one stops.
            url = f"http://{etcd.address()}:{CLIENT_PORT}"
            writer.server = new = servers.enter_context(api_server(tmp_path, url))
            writer.await_write()
            old.process.stop()
            etcd.edit(importFrom={"cutover": True})
            kill_in_each_phase(etcd, operator, killed, until="Completed")
            etcd.settle(3)
            await_backup_of_current_revision(etcd)
            writer.await_write()

        assert killed == ["Checking", "Snapshotting", "Joining", "ReadyForCutover", "CuttingOver", "Completed"]
        assert sorted(member["name"] for member in etcd.read()["status"]["members"]) == ["db-0", "db-1", "db-2"]
        assert source_objects(etcd) == untouched
        before = new.config_maps()
        assert writer.acknowledged.items() <= {name: identity(found) for name, found in before.items()}.items()
        print(f"{len(writer.acknowledged)} of {writer.attempts} writes were acknowledged, and none was lost")

        await_backup_of_current_revision(etcd)
        moment = datetime.now(UTC).isoformat()
        new.delete_config_maps()
        eventually(lambda: State(not new.config_maps(), "ConfigMaps remain"), 60, "the accident")
        await_backup_of_current_revision(etcd)
        ask(etcd, "EtcdRestore", "undo", clusterName=etcd.name, source={"toTime": moment})

        # The server keeps running: the bumped revision makes it refill its caches.
        def recovered() -> State:
            found = new.config_maps()
            return State(found == before, f"{len(found)} of {len(before)} ConfigMaps")

        eventually(recovered, 180, "the deleted objects")
        with ConfigMapWriter(new, prefix="later") as writer:
            writer.await_write()
