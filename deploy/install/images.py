"""Image handling: images are built on demand for the local cluster, and pulled by any other cluster."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from deploy.install.kubeconfig import ROOT
from deploy.local import settings
from deploy.local.images.operators import DEFAULT_REFERENCE


def make_images(kubeconfig: str, *names: str) -> None:
    """Build these images and load them into the cluster, if it is a local one."""
    if instance := settings.instance_of(kubeconfig):
        subprocess.run(
            [sys.executable, "-m", "deploy.local", "images", *names],
            cwd=ROOT,
            env={**os.environ, "CLUSTER": instance.name},
            check=True,
            stdout=subprocess.DEVNULL,
        )


@contextmanager
def compiling(kubeconfig: str, *names: str) -> Iterator[None]:
    """Compile the programs of these images in the background. If that fails, `make_images` repeats and reports it."""
    if settings.instance_of(kubeconfig) is None:
        yield
        return
    command = ["nice", sys.executable, "-m", "deploy.local", "build", *names]
    with in_background(command):
        yield


@contextmanager
def in_background(command: Sequence[str]) -> Iterator[None]:
    """Run a command, and stop it with its children when the block ends or this process is terminated.

    It has its own process group, so it does not get the signals of the terminal.
    """
    with subprocess.Popen(command, cwd=ROOT, stderr=subprocess.DEVNULL, process_group=0) as process:
        fatal = [number for number in (signal.SIGTERM, signal.SIGHUP) if signal.getsignal(number) is signal.SIG_DFL]
        for number in fatal:
            signal.signal(number, lambda received, _: sys.exit(128 + received))
        try:
            yield
        finally:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGTERM)
            for number in fatal:
                signal.signal(number, signal.SIG_DFL)


def with_image(manifest: Any) -> Any:
    """A copy of the manifest in which $IMAGE, if set, replaces the operator image, including the one for Jobs."""
    if isinstance(manifest, dict):
        return {key: with_image(value) for key, value in manifest.items()}
    if isinstance(manifest, list):
        return [with_image(item) for item in manifest]
    return (os.environ.get("IMAGE") or manifest) if manifest == DEFAULT_REFERENCE else manifest
