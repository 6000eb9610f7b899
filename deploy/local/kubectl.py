"""Run the cluster's own kubectl as the administrator."""

from __future__ import annotations

from .settings import Instance


def words(instance: Instance, *arguments: str) -> list[str]:
    """Return a kubectl command line. Its cache is in the cluster's directory and is deleted with it."""
    options = [f"--kubeconfig={instance.kubeconfig}", f"--cache-dir={instance.folder / 'kubectl-cache'}"]
    return [str(instance.kubectl), *options, *arguments]
