"""The room that the repair of a write-ahead log needs. Sparse files stand for large segments."""

import os
import shutil

import pytest

from prom_operator.server.full_disks import jobs
from prom_operator.server.volumes import jobs as volumes_jobs


def add_file(path, size):
    path.parent.mkdir(parents=True)
    path.touch()
    os.truncate(path, size)


@pytest.mark.parametrize(("folder", "code"), [("wal", 2), ("prometheus-db/wal", 2), ("wbl", 2), ("chunks_head", 0)])
def test_a_copy_of_the_largest_segment_must_fit(tmp_path, folder, code):
    add_file(tmp_path / folder / "00000007", shutil.disk_usage(tmp_path).total)
    assert jobs.main([f"--volume={tmp_path}", f"--termination-log={tmp_path / 'result'}"]) == code
    assert ("VolumeTooSmall" in (tmp_path / "result").read_text()) == bool(code)


@pytest.mark.parametrize(("capacity", "code"), [(1500, 2), (2000, 0)])
def test_a_move_leaves_room_for_the_repair(tmp_path, capacity, code):
    add_file(tmp_path / "old/wal/00000000", 1000)
    (tmp_path / "new").mkdir()
    volumes = [f"--source={tmp_path / 'old'}", f"--target={tmp_path / 'new'}"]
    assert (
        volumes_jobs.main([*volumes, "--move=1", f"--capacity={capacity}", "--share=0.8", "--termination-log="]) == code
    )
