"""A snapshot of each release that has ReplicatedApplication reaches the application's `load` unchanged."""

import shutil

import pytest

from tests.upgrade import sdk_operator
from tests.upgrade.release import RELEASES

BEFORE_THE_SDK = ("41a4e2e", "76570d8")


@pytest.mark.parametrize("commit", [commit for commit in RELEASES if commit not in BEFORE_THE_SDK])
def test_a_snapshot_is_restored(commit, releases, today, tmp_path):
    shutil.copy(sdk_operator.__file__, releases[commit].tree)
    options = {"prefix": f"{commit}/store", "owner": f"{commit}/store"}
    releases[commit].run("sdk_operator", "snapshot", host="127.0.0.1", longest=60, owner_uid="old", **options)
    today.run(sdk_operator.__name__, "restore", data=tmp_path / "data", owner_uid="new", **options)
    assert (tmp_path / "data/dump").read_bytes() == sdk_operator.DUMP
