"""Builds kustomizations, and refuses input that has to be rendered first."""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cache

from common.cli.errors import CommandError
from common.kube.json_types import JsonDict
from common.manifests.document import Document, Finding, InputError
from common.manifests.limits import Usage
from common.manifests.read import expand_paths, manifest_files, read_content, read_manifests
from common.resources.validate import FieldPath

FILE_NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
CHART_FILE = "Chart.yaml"
_SOURCE_FIELDS = ("patches", "patchesStrategicMerge", "components", "resources", "bases")
"""In order of precedence."""
_MAX_ERROR_LENGTH = 2000


def refuse_unrendered(paths: Sequence[str], recursive: bool, *, gated: bool) -> None:
    """Raise CommandError for a kustomization or a chart, whose files are not what the cluster gets."""
    paths = list(expand_paths(paths))
    files = [] if not gated else [path for path in paths if os.path.basename(path) in (*FILE_NAMES, CHART_FILE)]
    directories = [*filter(os.path.isdir, paths), *(os.path.dirname(file) or "." for file in files)]
    if recursive:
        directories += (os.path.dirname(file) for file in manifest_files(list(filter(os.path.isdir, paths)), True))
    for directory in dict.fromkeys(directories):
        quoted = shlex.quote(directory)
        if _kustomization(directory) is not None:
            raise CommandError(f"{directory} is a kustomization, and must be built first. Run: triad plan -k {quoted}")
        if os.path.isfile(os.path.join(directory, CHART_FILE)):
            command = f"helm template RELEASE {quoted} -n NAMESPACE | triad plan -n NAMESPACE -f -"
            raise CommandError(f"{directory} is a Helm chart, and must be rendered first. Run: {command}")


def build(directory: str) -> list[Document]:
    """Return the output of kustomize. Raises CommandError or InputError."""
    if (file := _kustomization(directory)) is None:
        raise CommandError(f"{directory} has no {FILE_NAMES[0]}. Use -f for plain manifests.")
    command = ["kustomize", "build"] if shutil.which("kustomize") else ["kubectl", "kustomize"]
    if shutil.which(command[0]) is None:
        raise CommandError("-k needs kustomize or kubectl in PATH. Install one of them.")
    done = subprocess.run([*command, os.path.abspath(directory)], capture_output=True, check=False)  # noqa: S603
    if done.returncode:
        error = done.stderr.decode(errors="replace").strip()[-_MAX_ERROR_LENGTH:]
        raise CommandError(f"{' '.join(command)} {directory} failed: {error}")
    return [_Built(d.object, file, d.position) for d in read_content(done.stdout, f"the output of {file}", Usage())]


@dataclass(frozen=True, eq=False)
class _Built(Document):
    """A document in the output of the kustomization `file`."""

    def finding(self, path: FieldPath | str, field: str, message: str, *, error: bool, reason: str = "") -> Finding:
        """Place a finding in the patch or resource that has the value, or else in the kustomization."""
        found = super().finding(path, field, message, error=error, reason=reason)
        steps, value = self.nearest(path)
        for source in _sources(self.file):
            related = source.kind == self.kind and source.name and source.name in self.name  # prefixes and suffixes
            theirs = source.nearest(steps)
            if related and theirs[0] == steps and (isinstance(value, dict | list) or theirs[1] == value):
                return replace(found, file=source.file, line=source.line(steps))
        return replace(found, line=0, message=f"{self.kind} {self.name}: {message}")


def _kustomization(directory: str) -> str | None:
    return next(filter(os.path.isfile, (os.path.normpath(os.path.join(directory, name)) for name in FILE_NAMES)), None)


@cache
def _sources(file: str) -> list[Document]:
    """Return the local documents that a kustomization is built from. kustomize has already ruled out cycles."""
    found = []
    for entry in (entry for document in _read(file)[:1] for entry in _entries(document.object)):
        path = os.path.normpath(os.path.join(os.path.dirname(file), entry))
        if (base := _kustomization(path)) is not None:
            found += _sources(base)
        elif os.path.isfile(path):
            found += _read(path)
    return found


def _entries(kustomization: JsonDict) -> Iterator[str]:
    for name in _SOURCE_FIELDS:
        for entry in reversed(kustomization.get(name) or ()):
            if isinstance(path := entry.get("path") if isinstance(entry, dict) else entry, str):
                yield path


def _read(file: str) -> list[Document]:
    with suppress(InputError):
        return read_manifests([file])
    return []
