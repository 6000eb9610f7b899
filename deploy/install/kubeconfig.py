"""Select the cluster: the one in KUBECONFIG, or a local one that is started on demand."""

from __future__ import annotations

import subprocess
from pathlib import Path

from deploy.local.settings import given_kubeconfig

ROOT = Path(__file__).resolve().parents[2]


def kubeconfig(*, images: bool = True) -> str:
    """Return the kubeconfig path. A new local cluster gets the default application images unless `images` is false."""
    if given := given_kubeconfig():
        return given
    result = subprocess.run(  # a fixed command of this project
        ["make", "-s", "--no-print-directory", "cluster", *([] if images else ["IMAGES=none"])],
        cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True,
    )  # fmt: skip
    return result.stdout.strip().splitlines()[-1]
