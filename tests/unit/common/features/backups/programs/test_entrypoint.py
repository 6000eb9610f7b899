"""The termination messages of failed Jobs."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

PROGRAM = """
import json, sys
from common.features.backups.programs.entrypoint import run_restore_job
from common.storage.failure import Failure

def work():
    text = json.loads(sys.argv[2]) * 2000
    raise Failure("StorageError", text) if sys.argv[3] == "StorageError" else RuntimeError(text)

run_restore_job(work, (), sys.argv[1])
"""


@pytest.mark.parametrize(
    ("character", "reason"), [("雪", "StorageError"), ("\x01", "StorageError"), ("😀", "Unexpected")]
)
def test_a_long_message_is_cut_by_its_encoded_size(tmp_path, character, reason):
    """The kubelet cuts at a number of bytes, and truncated JSON would lose the reason too."""
    command = [sys.executable, "-c", PROGRAM, tmp_path / "log", json.dumps(character), reason]
    subprocess.run(command, cwd=Path(__file__).parents[6], check=True, capture_output=True)
    written = (tmp_path / "log").read_bytes()
    assert 1400 < len(written) < 1600
    assert json.loads(written)["reason"] == reason
    assert json.loads(written)["message"].endswith(character * 200)
