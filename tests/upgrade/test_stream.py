"""A continuous backup outlasts the upgrade. These tests precede the snapshots that would shorten their replay."""

import pytest

from deploy.install.waiting import State
from tests.e2e.etcd.test_snapshots import events
from tests.upgrade.scenario import wait
from tests.upgrade.stream import PREFIX

pytestmark = pytest.mark.timeout(1800)  # the first test includes the whole setup


def test_the_stream_continues_without_a_gap(upgraded, stream):
    last = max(stream.revisions.values())

    def reported():
        status = stream.etcd.resource()["status"]
        healthy = [one["status"] for one in status["conditions"] if one["type"] == "ContinuousBackupHealthy"]
        return State(healthy == ["True"] and status["continuousBackup"][0]["lastRevision"] >= last, str(status))

    wait(f"revision {last} in the status", reported)
    (before,) = stream.old_report["windows"]
    (after,) = stream.report()["windows"]
    assert (after["timeline"], after["firstRevision"]) == (before["timeline"], before["firstRevision"])
    assert after["lastRevision"] >= last
    assert "lastGap" not in stream.etcd.resource()["status"]["continuousBackup"][0]
    assert not events(upgraded.cluster, upgraded.namespace, "BackupGap")
    assert [one["restartCount"] for pod in stream.pods() for one in pod["status"]["containerStatuses"]] == [0]


@pytest.mark.parametrize("written", ["before", "after"])
def test_a_revision_from_before_or_after_the_upgrade_restores(upgraded, stream, written):
    """No snapshot has either revision. The later one needs the segments of both streamers."""
    target = stream.old_revisions[-2] if written == "before" else max(stream.revisions.values())
    source = {"destination": stream.destination, "toRevision": target}
    copy = upgraded.restore_ephemeral_etcd(f"{stream.etcd.name}-{written}", source, size=1)
    assert copy.keys(PREFIX) == {key for key, revision in stream.revisions.items() if revision <= target}
    upgraded.cluster.delete(copy.api_version, copy.kind, copy.namespace, copy.name)  # later tests need its CPU request
