"""The archive's file and the names of its members."""

import pytest

from common.cli.errors import CommandError
from common.cli.support_bundle.archive import Archive, new_tar
from common.workload.scrubbing import Scrubber
from tests.support.cli.reports import Unpacked


def test_names_from_the_cluster_stay_in_the_folder_and_apart(tmp_path):
    names = ["..", "../../etc/passwd", "/abs", "a\\..\\b", "", "a\nb", "a:b", "x" * 300, "has-hunter2222"]
    with new_tar(tmp_path / "a.tar.gz") as tar:
        archive = Archive(tar, Scrubber(["hunter2222"]))
        for name in names:
            archive.add_log((name, name), "text")
    unpacked = Unpacked(tmp_path / "a.tar.gz")  # checks each name
    assert len(unpacked) == len(names)
    assert unpacked.leaks(["hunter2222"]) == {}


def test_an_interrupted_archive_leaves_no_file(tmp_path):
    with pytest.raises(KeyboardInterrupt), new_tar(tmp_path / "a.tar.gz") as tar:
        Archive(tar, Scrubber(())).add_data(("a",), {})
        raise KeyboardInterrupt
    assert list(tmp_path.iterdir()) == []


def test_a_file_that_appears_meanwhile_is_not_overwritten(tmp_path):
    with pytest.raises(CommandError, match="already exists"), new_tar(tmp_path / "a"):
        (tmp_path / "a").write_text("mine")
    assert (tmp_path / "a").read_text() == "mine"


@pytest.mark.parametrize(("name", "message"), [("link", "already exists"), ("no/a", "not a writable directory")])
def test_a_dangling_link_and_a_missing_directory_are_refused(tmp_path, name, message):
    (tmp_path / "link").symlink_to(tmp_path / "target")
    with pytest.raises(CommandError, match=message), new_tar(tmp_path / name):
        pytest.fail("nothing should be collected")
