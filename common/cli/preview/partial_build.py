"""Copies a kustomization without the parts that run a program or reach the network, so that the rest can be built."""

from __future__ import annotations

import json
import os
import re
import shutil
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from common.cli.features.values import value
from common.cli.preview.coverage import Unchecked
from common.json_types import JsonDict
from common.manifests.document import Document, InputError
from common.manifests.limits import Usage
from common.manifests.read import read_content, read_manifests
from common.workload.mounts import field_name, walk

FILE_NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
_CHARTS = ("helmCharts", "helmChartInflationGenerator")
_PLUGINS = ("generators", "transformers", "validators")
_BASES = ("resources", "bases", "components", *_PLUGINS)
_PATHS = (*_BASES, "crds", "configurations", "patchesStrategicMerge", "path", "paths", "files", "envs", "env")
"""The fields whose values kustomize loads."""
_REMOTE = re.compile(r"git::|[a-z]+://|[\w.-]+@[\w.-]+[:/]|github\.com[:/]", re.IGNORECASE)
_HELM = "The chart is not rendered. Pass --enable-helm, which runs helm and may download the chart"
_NETWORK = "The remote source is not fetched, because of --skip-remote"
_PLUGIN = "The plugin is not run. Build the kustomization yourself, and pipe in the output"


def kustomization_file(directory: str) -> str | None:
    """Return the path of a directory's kustomization, if it has one."""
    return next(filter(os.path.isfile, (os.path.normpath(os.path.join(directory, name)) for name in FILE_NAMES)), None)


@dataclass
class PartialBuild:
    """The local files of a kustomization and of its bases."""

    helm: bool
    remote: bool
    omitted: list[Unchecked] = field(default_factory=list)
    is_edited: bool = False
    _kustomizations: dict[Path, JsonDict] = field(default_factory=dict)
    _files: set[Path] = field(default_factory=set)

    def add(self, file: str) -> None:
        """Read a kustomization and what it refers to. Raises InputError."""
        root = Path(file).parent.resolve()
        if root in self._kustomizations:
            return
        kept = self._kustomizations[root] = {}
        for document in read_manifests([file])[:1]:
            decrypted = []
            for name, entries in document.object.items():
                if not isinstance(entries, list):
                    kept |= {name: entries} if self._keeps(document, name, 0, entries) else {}
                    continue
                kept[name] = []
                for index, entry in enumerate(entries):
                    if name == "generators" and (files := _ksops_files(root, entry)):
                        decrypted += files
                    elif self._keeps(document, name, index, entry):
                        kept[name].append(entry)
            self.is_edited = self.is_edited or kept != document.object
            kept["resources"] = [*value(kept, list, "resources"), *decrypted]
        self._add_references(file, root, kept)

    def copy(self, directory: str, scratch: str) -> Path:
        """Write the files below `scratch`, and return the copy of the directory."""

        def target(path: Path) -> Path:
            copied = Path(scratch, *path.parts[1:])
            copied.parent.mkdir(parents=True, exist_ok=True)
            return copied

        for file in self._files:
            shutil.copyfile(file, target(file))
        for root, kustomization in self._kustomizations.items():
            target(root / FILE_NAMES[0]).write_text(json.dumps(kustomization, ensure_ascii=False), encoding="utf-8")
        return target(Path(directory).resolve())

    def _keeps(self, document: Document, name: str, index: int, entry: object) -> bool:
        configurations = _configurations(Path(document.file).parent, entry) if name in _PLUGINS else []
        is_chart = name in _CHARTS or any(found.kind == "HelmChartInflationGenerator" for found in configurations)
        loaded = _paths([{name: entry}, *(found.object for found in configurations)])
        if is_chart and not self.helm:
            message = _HELM
        elif not self.remote and any(map(_REMOTE.match, loaded)):
            message = _NETWORK
        elif any(found.api_version != "builtin" for found in configurations):
            message = _PLUGIN
        else:
            return True
        self.omitted.append(
            Unchecked(
                "unrendered",
                message,
                document.file,
                document.line((name, index)),
                name=value(entry, str, "name"),
                field=f"{name}[{index}]",
                any_effect=message == _NETWORK or name == "transformers",
            )
        )
        return False

    def _add_references(self, file: str, root: Path, kustomization: JsonDict) -> None:
        """Like kustomize, take files only from below the kustomization, and bases from anywhere."""
        plugins = (entry for name in _PLUGINS for entry in value(kustomization, list, name))
        configurations = [found.object for entry in plugins for found in _configurations(root, entry)]
        paths = list(_paths([kustomization, *configurations]))
        if charts := [chart for name in _CHARTS for chart in value(kustomization, list, name)]:
            paths += (text for _, text in walk(charts) if isinstance(text, str))
            home = (root / (value(kustomization, str, "helmGlobals", "chartHome") or "charts")).resolve()
            for chart in (home / value(chart, str, "name") for chart in charts):
                content = chart.rglob("*") if (chart / "Chart.yaml").is_file() else ()
                self._files.update(found.resolve() for found in content if _is_below(home, found))
        for path in paths:
            if _is_below(root, root / path):
                self._files.add(Path(os.path.normpath(root / path)))
        for entries in (value(kustomization, list, name) for name in _BASES):
            for index, entry in enumerate(entries):
                directory = os.path.realpath(root / str(entry))
                if base := kustomization_file(directory):
                    entries[index] = os.path.relpath(directory, root)  # the copy has no links
                    self.add(base if os.path.isabs(file) else os.path.relpath(base))


def _is_below(root: Path, file: Path) -> bool:
    return os.path.isfile(file) and file.resolve().is_relative_to(root.resolve())


def _paths(node: object) -> Iterator[str]:
    for path, item in walk(node):
        name = field_name(path)
        if isinstance(item, str) and name in _PATHS:
            yield item.split("=", 1)[-1] if name == "files" else item


def _configurations(root: Path, entry: object) -> list[Document]:
    """Return the configurations of plugins in a file, or in the entry itself."""
    with suppress(InputError):
        if _is_below(root, root / str(entry)):
            return read_manifests([str(root / str(entry))])
        return read_content(str(entry).encode(), "", Usage())
    return []


def _ksops_files(root: Path, entry: object) -> list[str]:
    """Return the manifests of a generator that only decrypts them. Their names and keys can be read without that."""
    configurations = _configurations(root, entry)
    files = [str(file) for found in configurations for file in value(found.object, list, "files")]
    only_decrypts = all(found.kind == "ksops" and "secretFrom" not in found.object for found in configurations)
    return files if only_decrypts and all(_is_below(root, root / file) for file in files) else []
