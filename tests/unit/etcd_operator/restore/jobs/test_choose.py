"""What the selection of a snapshot writes to the destination."""

import pytest

from common.features.backups.api import BackupVolume
from common.features.backups.programs.holds import HOLD_SUFFIX
from common.sdk import Destination
from etcd_operator.restore.arguments import choose_args
from etcd_operator.restore.jobs.fetch import empty_snapshot
from etcd_operator.restore.jobs.restore import main
from etcd_operator.restore.observation import RestoreSource


@pytest.mark.parametrize(("read_only", "written"), [(False, [f"1.db{HOLD_SUFFIX}"]), (True, [])])
def test_read_only_selection_writes_no_hold(tmp_path, read_only, written):
    folder = tmp_path / "backups"
    folder.mkdir()
    (folder / "1.db").write_bytes(empty_snapshot())
    volume = BackupVolume(claim_name="backups")
    source = RestoreSource(destination=Destination(volume=volume), key="1.db", read_only=read_only)
    arguments = [argument.replace(volume.directory, str(folder)) for argument in choose_args(source, "3.6.16")[2:]]
    assert main([*arguments, f"--termination-log={tmp_path / 'result'}"]) == 0
    assert sorted(file.name for file in folder.iterdir()) == ["1.db", *written]
