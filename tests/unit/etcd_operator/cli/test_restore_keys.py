"""What `triad restore` refuses before it restores keys, and where it finds the journal to undo."""

import signal
from unittest.mock import Mock

import pytest

from common.cli.backup.flags import DestinationFlags
from common.cli.backup.restore import RestoreFlags, restore_keys
from common.cli.backup.run import RunOptions
from common.cli.errors import USAGE, CommandError
from etcd_operator.cli.restore_keys import KeyRestoreCommand, undo_fields
from tests.support.cli.local_jobs import LocalJobs
from tests.unit.common.cli.backup.test_target import etcd, live

DAILY = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "cold"}}
STREAM = {"name": "all", "schedule": "@daily", "continuous": True, "destination": {"bucket": "hot"}}
SUSPENDED = STREAM | {"name": "old", "suspend": True, "destination": {"bucket": "old"}}
DB = live(etcd("db", snapshots=[DAILY, SUSPENDED, STREAM]))


def undo(source, status, cluster="db"):
    restore = {"spec": {"source": source, "keys": {"clusterName": cluster}}, "status": status}
    return undo_fields(Mock(get=lambda *_: restore, list_=lambda *_: []), DB, "back")


@pytest.mark.parametrize(
    ("source", "bucket"),
    [({"toRevision": 5}, "hot"), ({"toRevision": 5, "destination": {"bucket": "own"}}, "own"), ({"key": "k"}, "cold")],
)
def test_undo_reads_the_destination_that_the_restore_has_read(source, bucket):
    found, keys = undo(source, {"undoKey": "journal", "revisionAfter": 9})

    assert (found["key"], found.get("destination", {}).get("bucket")) == ("journal", bucket)
    assert keys == {"undo": True, "unchangedSince": 9}


def test_undo_refuses_the_restore_of_another_cluster_and_one_without_a_journal():
    with pytest.raises(CommandError, match="no EtcdRestore back of keys of etcd/db"):
        undo({"key": "k"}, {"undoKey": "journal"}, cluster="other")
    with pytest.raises(CommandError, match="has written no key"):
        undo({"key": "k"}, {"phase": "Succeeded"})


@pytest.mark.parametrize(
    ("flags", "advice"),
    [
        ({"keys": {"overwrite": True}}, "Add --prefix, --key or --all-keys"),
        ({"keys": {"allKeys": True, "names": ["a"]}}, "either --all-keys"),
        ({"keys": {"names": ["a"] * 65}}, "at most 64 times"),
        ({"keys": {"allKeys": True}, "into": "copy"}, "use --into-prefix"),
        ({"undo": "back", "to": "5"}, "--undo reverts a whole restore"),
    ],
)
def test_mistake_is_a_usage_error_before_any_request(flags, advice):
    defaults = {"snapshot": None, "into": None, "destination": DestinationFlags(), "fields": {}, "image": ""}
    api = Mock(spec=["now"], now=lambda: 0)

    with pytest.raises(CommandError, match=advice) as refused:
        restore_keys(api, DB, RestoreFlags(**defaults | flags, yes=True), RunOptions())
    assert refused.value.exit_code == USAGE


class StoppedWhileWaiting(LocalJobs):
    """The command gets a signal when it first asks for the status of its resource."""

    def __init__(self, folder, number):
        super().__init__(folder)
        self._signals = [number]

    def create(self, resource, manifest, *, dry_run=False):
        meta = manifest["metadata"]
        return dry_run or self.add(resource.kind, meta["name"], manifest["spec"], namespace=meta["namespace"])

    def get(self, resource, namespace, name):
        if self._signals:
            signal.raise_signal(self._signals.pop())
        return super().get(resource, namespace, name)

    def delete(self, resource, namespace, name, uid):
        self.objects.remove(self.get(resource, namespace, name))


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGHUP])
def test_preview_is_deleted_when_the_command_is_stopped(tmp_path, number):
    api = StoppedWhileWaiting(tmp_path, number)
    command = KeyRestoreCommand(api, DB, {"toRevision": 5}, {"allKeys": True}, RunOptions())
    previous = signal.signal(number, lambda *_: pytest.fail("The signal ends the process without any cleanup"))

    try:
        with pytest.raises(SystemExit) as stopped:
            command.run(yes=False, skip_journal=False)
    finally:
        signal.signal(number, previous)

    assert (stopped.value.code, api.objects) == (128 + number, [])
