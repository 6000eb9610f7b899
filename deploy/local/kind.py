"""The demo's kind cluster, for machines that cannot run the local cluster.

Every command names the cluster and its own kubeconfig file, so ~/.kube/config and other clusters are never changed.
"""

from __future__ import annotations

import os
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

from . import settings
from .machine import Problem
from .progress import say
from .shell import Trouble, run

REPOSITORY = "triad-demo"
READY_TIMEOUT = "5m"
ENGINE_TIMEOUT_SECONDS = 30


@dataclass(frozen=True)
class KindCluster:
    """A kind cluster. It belongs to the demo only if its folder exists."""

    name: str

    @classmethod
    def chosen(cls) -> KindCluster:
        """The cluster for $CLUSTER, which is `triad-demo` by default."""
        return cls.of(settings.instance_name())

    @classmethod
    def of(cls, instance_name: str) -> KindCluster:
        """The cluster that stands in for this local cluster."""
        return cls(f"{instance_name}-demo")

    @property
    def folder(self) -> Path:
        """Holds the kubeconfig file."""
        return settings.kind_root() / self.name

    @property
    def kubeconfig(self) -> Path:
        """The administrator's kubeconfig."""
        return self.folder / "kubeconfig"

    def is_owned(self) -> bool:
        """Whether the demo has created it."""
        return self.folder.is_dir()

    def problems(self) -> list[Problem]:
        """What this machine lacks to run it."""
        problems = _docker_problems()
        if not shutil.which("kind"):
            problems.append(Problem("kind is not installed.", "Install it: https://kind.sigs.k8s.io"))
        if not problems and self._exists() and not self.is_owned():
            message = f"A kind cluster named {self.name} exists, but the demo did not create it."
            problems.append(Problem(message, "Select another name, for example with CLUSTER=other."))
        return problems

    def up(self) -> Path:
        """Create the cluster unless it exists, and return its kubeconfig path."""
        if problems := self.problems():
            raise Trouble(" ".join(text for problem in problems for text in problem))
        if self._exists():
            say(f"Reusing the kind cluster {self.name}")
            run(["kind", "export", "kubeconfig", *self._flags])
            return self.kubeconfig
        self.folder.mkdir(parents=True, exist_ok=True)  # first, so that an interrupted creation can be removed
        try:
            _run_visibly("kind", "create", "cluster", *self._flags, "--wait", READY_TIMEOUT)
        except Trouble:
            shutil.rmtree(self.folder)  # kind has deleted its nodes
            raise
        return self.kubeconfig

    def load_operators(self) -> str:
        """Build the Dockerfile, load the image into the cluster, and return its reference.

        The tag is the image's ID, so that changed code restarts the operators of a reused cluster.
        """
        base = os.environ.get("BASE_IMAGE")
        options = ["--build-arg", f"BASE_IMAGE={base}"] if base else []
        latest = f"{REPOSITORY}:latest"
        _run_visibly("docker", "build", *options, "--tag", latest, str(settings.TREE))
        image_id = run(["docker", "image", "inspect", "--format", "{{.Id}}", latest]).strip()
        reference = f"{REPOSITORY}:{image_id.removeprefix('sha256:')[:12]}"
        run(["docker", "tag", latest, reference])
        _run_visibly("kind", "load", "docker-image", "--name", self.name, reference)
        return reference

    def down(self) -> None:
        """Delete the cluster and its kubeconfig file."""
        run(["kind", "delete", "cluster", *self._flags])
        shutil.rmtree(self.folder)
        say(f"kind cluster {self.name}: deleted")

    @property
    def _flags(self) -> list[str]:
        return ["--name", self.name, "--kubeconfig", str(self.kubeconfig)]

    def _exists(self) -> bool:
        return self.name in run(["kind", "get", "clusters"]).split()


def _docker_problems() -> list[Problem]:
    if not shutil.which("docker"):
        return [Problem("Docker is not installed.", "Install it: https://docs.docker.com/get-docker/")]
    try:
        run(["docker", "info"], timeout=ENGINE_TIMEOUT_SECONDS)
    except Trouble:
        return [Problem("The Docker engine does not answer.", "Start Docker, and check that `docker info` succeeds.")]
    return []


def _run_visibly(*command: str) -> None:
    """Run a slow command, and let it show its progress."""
    say(f"$ {' '.join(command)}")
    status = subprocess.run(command, stdin=subprocess.DEVNULL, check=False).returncode
    if status:
        raise Trouble(f"`{' '.join(command[:2])}` failed with exit status {status}; its output is above")
