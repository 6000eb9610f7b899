"""Accounts for the input: each file and document is checked, named as not checked, or counted as unrelated."""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from typing import Literal

import msgspec

from common.cli.features.values import value
from common.manifests.document import Document
from common.manifests.read import Skipped
from common.workload.mounts import walk

Cause = Literal["unrendered", "unread", "encrypted", "variable", "generated", "absent"]

FLUX_GROUP = "kustomize.toolkit.fluxcd.io"
RENDERING_PAGE = "docs/cli/rendering.md"
_CHART = f"The chart is not rendered. Pass the output of `helm template` instead; see {RENDERING_PAGE}"
_ARGO_CD = f"What Argo CD deploys for it is not rendered. Pass those manifests instead; see {RENDERING_PAGE}"
_KUSTOMIZATION = "The kustomization is not built. Pass its directory with -k"
_UNRENDERED = {
    ("helm.toolkit.fluxcd.io", "HelmRelease"): _CHART,
    ("helm.cattle.io", "HelmChart"): _CHART,
    ("helm.cattle.io", "HelmChartConfig"): _CHART,
    ("argoproj.io", "Application"): _ARGO_CD,
    ("argoproj.io", "ApplicationSet"): _ARGO_CD,
    ("kustomize.config.k8s.io", "Kustomization"): _KUSTOMIZATION,
    ("kustomize.config.k8s.io", "Component"): _KUSTOMIZATION,
    ("viaduct.ai", "ksops"): _KUSTOMIZATION,
    (FLUX_GROUP, "Kustomization"): (
        "Its path, patches, targetNamespace and variables are not applied. "
        f"Pass the output of `flux build kustomization --recursive --dry-run`; see {RENDERING_PAGE}"
    ),
}
_NO_OBJECT = "This is no Kubernetes object. If it is a template, a patch or part of a chart, pass what it renders"
_EMBEDS = "It contains a resource of the operators. Pass that as a document of its own"
_NOT_PREVIEWED = "It has no name, a later document replaces it, or you may not read it"
ENCRYPTED_FILE = "It is encrypted as a whole. Pipe in the decrypted manifests"
_TEMPLATE_SUFFIXES = (".tpl", ".gotmpl", ".j2", ".jsonnet", ".cue", ".tgz")
_ENCRYPTED_SUFFIXES = (".enc", ".age", ".gpg", ".sops")


class Unchecked(msgspec.Struct, frozen=True, rename="camel"):
    """A part of the input that could hold a change, and was not checked."""

    cause: Cause
    message: str
    file: str
    line: int = 0
    kind: str = ""
    namespace: str = ""
    name: str = ""
    field: str = ""
    any_effect: bool = False
    """Whether it matches every gate, because the plan of a resource may be incomplete without it."""

    @property
    def place(self) -> str:
        """The file, the line, the object and the field."""
        file = f"{self.file}:{self.line}" if self.line else self.file
        name = f"{self.namespace}/{self.name}" if self.namespace else self.name
        return ": ".join(filter(None, (file, f"{self.kind} {name}".strip(), self.field)))


class Coverage(msgspec.Struct, frozen=True):
    """What became of the input, besides the previews."""

    unchecked: tuple[Unchecked, ...] = ()
    unrelated: Mapping[str, int] = {}
    """The number of objects and files that do not concern the operators, by kind."""


class Ledger:
    """Collects what each stage leaves out."""

    def __init__(self) -> None:
        self._unchecked: list[Unchecked] = []
        self._unrelated: Counter[str] = Counter()
        self._named: set[Document] = set()

    def add(self, unchecked: Unchecked) -> None:
        """Record something that is not a document."""
        self._unchecked.append(unchecked)

    def name(self, document: Document, cause: Cause, message: str, field: str = "", any_effect: bool = False) -> None:
        """Record that a document, or one of its fields, is not checked."""
        found = document.finding(field, "", "", error=False)
        identity = (document.kind, document.namespace, document.name)
        self.add(Unchecked(cause, message, found.file, found.line, *identity, field, any_effect))
        self._named.add(document)

    def has(self, cause: Cause) -> bool:
        """Whether anything is not checked for this cause."""
        return any(unchecked.cause == cause for unchecked in self._unchecked)

    def skip(self, what: Skipped, path: str, line: int) -> None:
        """Record a part of the input that gave no document."""
        if what == "subdirectory" and os.path.basename(path) != ".git":
            self.add(
                Unchecked("unread", "The directory is not read. Pass it with -f, or add -R if it is no link", path)
            )
        elif what == "encrypted file" or path.endswith(_ENCRYPTED_SUFFIXES):
            self.add(Unchecked("encrypted", ENCRYPTED_FILE, path))
        elif what == "no mapping" or path.endswith(_TEMPLATE_SUFFIXES):
            self.add(Unchecked("unrendered", _NO_OBJECT, path, line))
        else:
            self._unrelated[what] += 1

    def close(
        self, documents: Collection[Document], checked: Iterable[Document | None], kinds: Collection[tuple[str, str]]
    ) -> Coverage:
        """Account for the documents that no stage has checked or named. `kinds` are those that `plan` previews."""
        accounted = {*checked, *self._named}
        built = {flux_owner(document.object) for document in documents}
        for document in (document for document in documents if document not in accounted):
            if (document.api_version, document.kind) in kinds:
                self.name(document, "unread", _NOT_PREVIEWED)
            elif message := _why_unrendered(document, built, kinds):
                self.name(document, "unrendered", message)
            else:
                self._unrelated[document.kind] += 1
        return Coverage(tuple(self._unchecked), dict(self._unrelated.most_common()))


def flux_owner(manifest: object) -> tuple[str, str] | None:
    """Return the namespace and name of the Flux Kustomization that has built an object."""
    labels = value(manifest, dict, "metadata", "labels")
    name = value(labels, str, f"{FLUX_GROUP}/name")
    return (value(labels, str, f"{FLUX_GROUP}/namespace"), name) if name else None


def group_and_kind(document: Document) -> tuple[str, str]:
    """Return the type of a document without its version."""
    return document.api_version.rpartition("/")[0], document.kind


def _why_unrendered(document: Document, built: Collection[object], kinds: Collection[tuple[str, str]]) -> str:
    type_ = group_and_kind(document)
    if not document.api_version or not document.kind:
        return _NO_OBJECT
    if type_[0] == FLUX_GROUP and flux_owner(document.object) and (document.namespace, document.name) in built:
        return ""
    if type_ in _UNRENDERED:
        return _UNRENDERED[type_]
    inner = (item for _, item in walk(document.object) if isinstance(item, dict) and "spec" in item)
    embeds = any((value(item, str, "apiVersion"), value(item, str, "kind")) in kinds for item in inner)
    return _EMBEDS if embeds else ""
