"""The released commits, and their source from git history."""

import subprocess
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


@dataclass(frozen=True)
class Release:
    prometheus: str
    """Its default version."""
    images: tuple[str, ...]
    """The local cluster's names of its default images."""
    continuous_backup: bool
    retains_credentials: bool
    """Whether generated credentials have no owner, so that they are retained with the PVCs."""
    operations: bool = False
    """Whether it has encrypted backups, standbys, hibernation and ElasticsearchConfig."""
    starts_empty_beside_backups: bool = False
    """Whether a new cluster finds its predecessor's backups, reports them, and serves without them."""
    in_default: bool = True
    """Whether its manifests install the operators in the namespace `default`."""


# The Makefile's FROM lists them too.
RELEASES = {
    "41a4e2e": Release(
        "v3.5.0",
        ("prometheus-3.5.0", "alertmanager-0.28.1", "config-reloader-0.85.0"),
        continuous_backup=False,
        retains_credentials=False,
    ),
    "76570d8": Release(
        "v3.14.0", ("prometheus", "alertmanager", "config-reloader"), continuous_backup=True, retains_credentials=True
    ),
    "53ca8b5c": Release(
        "v3.14.0",
        ("prometheus", "alertmanager", "config-reloader"),
        continuous_backup=True,
        retains_credentials=True,
        operations=True,
    ),
    "e8eea342": Release(
        "v3.14.0",
        ("prometheus", "alertmanager", "config-reloader"),
        continuous_backup=True,
        retains_credentials=True,
        operations=True,
        starts_empty_beside_backups=True,
    ),
    "299cecc9": Release(
        "v3.14.0",
        ("prometheus", "alertmanager", "config-reloader"),
        continuous_backup=True,
        retains_credentials=True,
        operations=True,
        in_default=False,
    ),
}


def extract(commit, folder):
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, stdout=subprocess.PIPE)
    assert archive.returncode == 0, f"Commit {commit} is needed. Use a full clone, or run `git fetch --unshallow`."
    subprocess.run(["tar", "-xf", "-", "-C", folder], input=archive.stdout, check=True)
    return Path(folder)
