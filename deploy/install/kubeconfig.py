"""Which cluster: the user's, or a local one that is made when there is none."""

from __future__ import annotations

import subprocess
from pathlib import Path

from deploy.local.settings import given_kubeconfig

ROOT = Path(__file__).resolve().parents[2]


def kubeconfig(*, images: bool = True) -> str:
    """The path of the kubeconfig to use; a new local cluster gets the default application images unless told not to."""
    if given := given_kubeconfig():
        return given
    made = subprocess.run(  # a fixed command of this project
        ["make", "-s", "--no-print-directory", "cluster", *([] if images else ["IMAGES=none"])],
        cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True,
    )  # fmt: skip
    return made.stdout.strip().splitlines()[-1]
