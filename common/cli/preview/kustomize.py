"""Builds kustomizations, and refuses input that has to be rendered first."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cache
from tempfile import TemporaryDirectory

from common.cli.errors import CommandError
from common.cli.preview.coverage import Ledger, Unchecked
from common.cli.preview.partial_build import FILE_NAMES, PartialBuild, kustomization_file
from common.json_types import JsonDict
from common.manifests.document import Document, Finding, InputError
from common.manifests.limits import Usage
from common.manifests.read import expand_paths, manifest_files, read_content, read_manifests
from common.resources.validate import FieldPath

CHART_FILE = "Chart.yaml"
_SOURCE_FIELDS = ("patches", "patchesStrategicMerge", "components", "resources", "bases")
"""In order of precedence."""
_MAX_ERROR_LENGTH = 2000
_NO_TARGET = re.compile(r"no matches for|no resource matches|nothing selected by|cannot merge or replace")


def refuse_unrendered(paths: Sequence[str], recursive: bool, *, gated: bool, verb: str = "plan") -> None:
    """Raise CommandError for a kustomization or a chart, whose files are not what the cluster gets."""
    paths = list(expand_paths(paths))
    files = [] if not gated else [path for path in paths if os.path.basename(path) in (*FILE_NAMES, CHART_FILE)]
    directories = [*filter(os.path.isdir, paths), *(os.path.dirname(file) or "." for file in files)]
    if recursive:
        directories += (os.path.dirname(file) for file in manifest_files(list(filter(os.path.isdir, paths)), True))
    for directory in dict.fromkeys(directories):
        quoted = shlex.quote(directory)
        if kustomization_file(directory) is not None:
            raise CommandError(
                f"{directory} is a kustomization, and must be built first. Run: triad {verb} -k {quoted}"
            )
        if os.path.isfile(os.path.join(directory, CHART_FILE)):
            command = f"helm template RELEASE {quoted} -n NAMESPACE | triad {verb} -n NAMESPACE -f -"
            raise CommandError(f"{directory} is a Helm chart, and must be rendered first. Run: {command}")


def build(directory: str, ledger: Ledger, *, helm: bool, remote: bool) -> list[Document]:
    """Return the output of kustomize, and record the parts that were omitted. Raises CommandError or InputError."""
    if (file := kustomization_file(directory)) is None:
        raise CommandError(f"{directory} has no {FILE_NAMES[0]}. Use -f for plain manifests.")
    command = ["kustomize", "build"] if shutil.which("kustomize") else ["kubectl", "kustomize"]
    if shutil.which(command[0]) is None:
        raise CommandError("-k needs kustomize or kubectl in PATH. Install one of them.")
    partial = PartialBuild(helm, remote)
    partial.add(file)
    for omitted in partial.omitted:
        ledger.add(omitted)
    with TemporaryDirectory() as scratch:
        root = partial.copy(directory, scratch) if partial.is_edited else os.path.abspath(directory)
        flags = ["--enable-helm"] if helm else []
        done = subprocess.run([*command, *flags, root], capture_output=True, check=False)  # noqa: S603
    if done.returncode:
        error = done.stderr.decode(errors="replace").replace(scratch, "").strip()[-_MAX_ERROR_LENGTH:]
        if not partial.omitted or not _NO_TARGET.search(error):
            raise CommandError(f"{' '.join(command)} {directory} failed: {error}")
        message = (
            f"None of it is checked, because it cannot be built without the omitted parts: {error.splitlines()[-1]}"
        )
        ledger.add(Unchecked("unrendered", message, file, any_effect=True))
        return []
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


@cache
def _sources(file: str) -> list[Document]:
    """Return the local documents that a kustomization is built from. kustomize has already ruled out cycles."""
    found = []
    for entry in (entry for document in _read(file)[:1] for entry in _entries(document.object)):
        path = os.path.normpath(os.path.join(os.path.dirname(file), entry))
        if (base := kustomization_file(path)) is not None:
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
