"""The source of a released version, from git history."""

import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PREVIOUS_RELEASE = "41a4e2e"  # 0.1.0
PREVIOUS_PROMETHEUS = "v3.5.0"
PREVIOUS_IMAGES = ("prometheus-3.5.0", "alertmanager-0.28.1", "config-reloader-0.85.0")  # its defaults


def extract(commit, folder):
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, stdout=subprocess.PIPE)
    assert archive.returncode == 0, f"Commit {commit} is needed. Use a full clone, or run `git fetch --unshallow`."
    subprocess.run(["tar", "-xf", "-", "-C", folder], input=archive.stdout, check=True)
    return Path(folder)
