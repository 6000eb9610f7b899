"""What the files show of a Secret or ConfigMap that is encrypted, has variables, or is generated. Pure."""

from __future__ import annotations

import base64
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import NamedTuple

from common.cli.features.values import mappings, value
from common.cli.preview.coverage import Cause, group_and_kind
from common.cli.preview.unknown.syntax import STAND_IN, Variables, fits, is_encrypted
from common.json_types import JsonDict
from common.kube.resource import CONFIG_MAP, SECRET, Resource
from common.manifests.document import Document
from common.workload.mounts import NOT_READ

DATA_FIELDS = ("binaryData", "data", "stringData")
_BYTES_AS_TEXT = "surrogateescape"


class Provided(NamedTuple):
    """A Secret or ConfigMap that will exist, with values that are not known."""

    document: Document
    resource: Resource
    name: str
    namespace: str
    cause: Cause
    data: Mapping[str, str]
    """NOT_READ stands for what is unknown in each value."""
    has_more_keys: bool = False

    @property
    def is_written(self) -> bool:
        """Whether the document is the object itself."""
        return self.document.kind == self.resource.kind

    def manifest(self, live: JsonDict | None) -> JsonDict:
        """Return the object, with each live value that the files do not rule out."""
        stored = {key: text for _, key, text in _entries(live or {})}
        data = {key: _assumed(text, stored.get(key)) for key, text in self.data.items()}
        if self.resource == SECRET:
            data = {key: base64.b64encode(text.encode(errors=_BYTES_AS_TEXT)).decode() for key, text in data.items()}
        else:
            data = {key: text.encode(errors="replace").decode() for key, text in data.items()}
        bare = {"apiVersion": "v1", "kind": self.resource.kind, "metadata": {"name": self.name}}
        return {**(self.document.object if self.is_written else bare), "data": data}


def _assumed(text: str, live: str | None) -> str:
    if NOT_READ not in text:
        return text
    if live is not None and fits(text.split(NOT_READ), live):
        return live
    return text if "\n" in text.strip() else NOT_READ  # the rest of a configuration file is still checked


def unknown_data(document: Document, variables: Variables) -> tuple[Cause, dict[str, str], bool] | None:
    """Return the last three fields of `Provided` for a Secret or ConfigMap; None if all of its data is known."""
    if document.kind not in (SECRET.kind, CONFIG_MAP.kind):
        return None
    entries = list(_entries(document.object))
    encrypted = {key for _, key, text in entries if is_encrypted(text)}
    templates = {key for written, key, _ in entries if variables.names(written) and not _is_script(key, written)}
    unknown_keys = {key for _, key, _ in entries if variables.names(key)}
    if not encrypted and not (document.kind == SECRET.kind and (templates or unknown_keys)):
        return None
    data = {key: variables.fill(text, NOT_READ) if key in templates else text for _, key, text in entries}
    data |= dict.fromkeys(encrypted, NOT_READ)
    if "sops_mac" in encrypted:  # generated from an encrypted env file, which has its metadata in such keys
        data = {key: text for key, text in data.items() if not key.startswith("sops_")}
    data = {key: text for key, text in data.items() if key not in unknown_keys}
    return "encrypted" if encrypted else "variable", data, bool(unknown_keys)


def _is_script(key: str, text: str) -> bool:
    return key.endswith(".sh") or text.startswith("#!")


def _entries(manifest: JsonDict) -> Iterator[tuple[str, str, str]]:
    """Yield each value as it is written, its key, and the value without base64."""
    plain = "data" if manifest.get("kind") == CONFIG_MAP.kind else "stringData"
    for field in DATA_FIELDS:
        for key, written in value(manifest, dict, field).items():
            text = str(written)
            if field != plain:
                with suppress(ValueError):
                    text = base64.b64decode(text.replace("\n", ""), validate=True).decode(errors=_BYTES_AS_TEXT)
            yield str(written), key, text


def generated_by(document: Document) -> Iterator[Provided]:
    """Yield the Secret that a controller writes for this document, if there is one."""
    spec = value(document.object, dict, "spec")
    match group_and_kind(document):
        case "external-secrets.io", "ExternalSecret" if value(spec, str, "target", "creationPolicy") != "None":
            name = value(spec, str, "target", "name") or document.name
            keys, has_more = _external_keys(spec)
        case "bitnami.com", "SealedSecret":
            name = document.name
            keys = [*value(spec, dict, "encryptedData"), *value(spec, dict, "template", "data")]
            has_more = not keys
        case "cert-manager.io", "Certificate":
            name = value(spec, str, "secretName")
            keys = ["tls.crt", "tls.key"]
            has_more = True  # ca.crt depends on the issuer
        case _:
            return
    variables = Variables(document.object)
    known = [key for key in keys if key and not variables.names(key) and "{{" not in key]
    namespace = variables.fill(document.namespace, STAND_IN, defaults=True)
    if name:
        yield Provided(
            document,
            SECRET,
            variables.fill(name, STAND_IN, defaults=True),
            "" if STAND_IN in namespace else namespace,
            "generated",
            dict.fromkeys(known, NOT_READ),
            has_more or known != keys,
        )


def _external_keys(spec: JsonDict) -> tuple[list[str], bool]:
    """The keys of a template replace the fetched ones, unless its mergePolicy is Merge."""
    template = value(spec, dict, "target", "template")
    keys = list(value(template, dict, "data"))
    has_more = bool(template.get("templateFrom"))
    if not (keys or has_more) or template.get("mergePolicy") == "Merge":
        keys += (value(entry, str, "secretKey") for entry in mappings(spec, "data"))
        has_more = has_more or bool(spec.get("dataFrom"))
    return keys, has_more or not keys
