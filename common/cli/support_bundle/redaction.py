"""Reduces objects to the fields that are known not to hold secrets, and collects the values that it withholds. Pure.

Field names stay, so that a reader sees what was set. The result must still pass the Scrubber.
"""

from __future__ import annotations

import base64
import re
import zlib
from collections.abc import Collection, Iterable
from contextlib import suppress

import msgspec

from common.cli.doctor.survey import all_fields, inflate
from common.cli.preview.merge import LAST_APPLIED
from common.cli.support_bundle import allowlists
from common.control.spec import accepted_spec
from common.json_types import JsonDict, JsonMapping
from common.resources.class_meta import without_record
from common.resources.class_record import stored_record
from common.resources.schema import ANYTHING, Schema
from common.workload.names import MANAGED_BY_LABEL
from common.workload.scrubbing import CREDENTIAL, DISTINCTIVE_LENGTH, REDACTED, Scrubber, credentials_in

MAX_DEPTH = 40
_CREDENTIAL_NAME = re.compile(rf"(?:{CREDENTIAL}|authorization)$", re.IGNORECASE)
_SECRET_REFERENCE = re.compile(r"(aws|clientTLS|config|http|operator|peer|server|transport)Secret")
_FLAG = re.compile(r"(?P<name>--?[A-Za-z][\w.:-]*)=(?P<value>.*)", re.DOTALL)
_EMBEDDED: Schema = {}
"""The schema of Kubernetes objects, in which only allowlisted strings are kept."""
_PROSE: Schema = {"type": "string"}
"""The schema of a status, which controllers write and whose strings are kept."""
_Value = object  # the method `object` hides the built-in within its class


class Redactor:
    """Redacts the objects of one archive. Call `scrubber` after the last one."""

    def __init__(self) -> None:
        self.termination_messages = True
        """Whether to keep them in the next objects. They are usually the end of a log."""
        self._secret: set[str] = set()
        self._withheld: set[str] = set()
        self._kept: set[str] = set()
        self._names: set[str] = set()

    def scrubber(self) -> Scrubber:
        """Return the scrubber for all that was withheld.

        Names stay: replacing a password that equals the name of a cluster would reveal it.
        """
        return Scrubber((self._secret | (self._withheld - self._kept)) - self._names)

    def learn_secret(self, secret: JsonMapping) -> None:
        """Remember the values of a Secret, their lines, and the credentials in those that are files."""
        metadata = secret["metadata"]
        generated = metadata.get("labels", {}).get(MANAGED_BY_LABEL, "").endswith("-operator")
        self._names.add(metadata["namespace"])
        is_binding = generated and secret.get("type", "").startswith("servicebinding.io/")
        for key, encoded in secret.get("data", {}).items():
            if is_binding and key in allowlists.BINDING_KEYS:
                continue
            raw = base64.b64decode(encoded or "")
            with suppress(zlib.error):
                raw = inflate(raw)
            self._learn_file(raw.decode(errors="surrogateescape"), key, generated=generated)
        applied = _parse(metadata.get("annotations", {}).get(LAST_APPLIED, ""))  # it can have the previous values
        if isinstance(applied, dict):
            self._hide([applied.get("stringData"), applied.get("data")], secret=True)

    def _learn_file(self, text: str, key: str, *, generated: bool) -> None:
        self._secret.update(credentials_in(text))
        # The operators' user names, such as elastic, and the lines of their configuration files are ordinary words.
        if not (generated and (key == "username" or key.endswith((".gz", ".yml", ".yaml")))):
            lines = (line.strip() for line in text.split("\n"))
            self._secret.update((text, *(n for n in lines if len(n) >= DISTINCTIVE_LENGTH and not n.endswith(":"))))

    def object(self, found: JsonMapping, schema: Schema = _EMBEDDED, state_keys: Collection[str] = ()) -> JsonDict:
        """Redact an object. `schema` is that of a custom resource's spec, and `state_keys` are kept in a ConfigMap."""
        metadata = {name: value for name, value in found["metadata"].items() if name != "managedFields"}
        self._names.update((metadata["name"], metadata.get("namespace", "")))
        result = {"apiVersion": found["apiVersion"], "kind": found["kind"], "metadata": self._walk("", metadata)}
        if (record := stored_record(found.get("status") or {})) is not None:
            result["class"] = {"name": record.name, "defaults": self._walk("spec", record.defaults, schema)}
            found = {"spec": {}, **found, "status": without_record(found["status"])}
        for name, value in found.items():
            if name in ("data", "binaryData"):
                public = state_keys if found["kind"] == "ConfigMap" else ()
                result[name] = {key: item if key in public else REDACTED for key, item in value.items()}
            elif name == "status" and found["kind"].endswith("Rehearsal"):
                result[name] = self._walk(name, self._rehearsal_status(value), _PROSE)
            elif name not in result:
                part = {"spec": schema, "status": _PROSE}.get(name, _EMBEDDED)
                result[name] = self._walk(name, value, part)
        if "spec" in found:
            self._earlier_specs(found, schema, result)
        return result

    def _rehearsal_status(self, status: JsonDict) -> JsonDict:
        """The record encodes whole specs, and the messages quote the output of the copy and of the check."""
        result = dict(status)
        for name, value in status.items():
            if name == "record":
                result[name] = REDACTED
            elif name == "message" and not self.termination_messages:
                result[name] = self._hide(re.split(r"\.(?:\s|$)|\n", value))  # the cluster's status quotes a part
            elif name in ("steps", "conditions"):
                result[name] = [self._rehearsal_status(item) for item in value]
        return result

    def _earlier_specs(self, found: JsonMapping, schema: Schema, result: JsonDict) -> None:
        """Learn the credentials of the stored copies of a spec, and show the one in effect if it differs."""
        annotations = found["metadata"].get("annotations", {})
        status = found.get("status")
        if isinstance(applied := _parse(annotations.get(LAST_APPLIED, "")), dict):
            self._walk("spec", applied.get("spec"), schema)
        stored = status.get(accepted_spec.FIELD) if isinstance(status, dict) else None
        with suppress(zlib.error, ValueError, TypeError):
            accepted = _parse(
                inflate(base64.b64decode(stored or annotations.get(accepted_spec.ACCEPTED_SPEC_ANNOTATION, "")))
            )
            if accepted != found["spec"]:
                result[accepted_spec.FIELD] = self._walk("spec", accepted, schema)

    def _walk(self, name: str, value: _Value, schema: Schema | None = _EMBEDDED, depth: int = 0) -> _Value:
        """Redact the value of a field. A schema of None means that the kind has no such field."""
        if depth > MAX_DEPTH or name in allowlists.OPAQUE_FIELDS or name == accepted_spec.FIELD:
            return self._hide(value)
        if schema is None or (name == "config" and isinstance(value, dict)):
            return self._setting(name, value, depth)
        if name in ("args", "command") and isinstance(value, list):
            return self._arguments(value)
        if isinstance(value, list):
            return [self._walk(name, item, schema.get("items", schema), depth + 1) for item in value]
        if isinstance(value, dict):
            return self._mapping(name, value, schema, depth + 1)
        return self._scalar(name, value, schema)

    def _mapping(self, name: str, value: JsonDict, schema: Schema, depth: int) -> JsonDict:
        result = {}
        for key, item in value.items():
            if name.lower() == "annotations":
                result[key] = (
                    self._scalar("", item, _PROSE) if allowlists.ANNOTATIONS.fullmatch(key) else self._hide(item)
                )
            elif key.lower() == "value":  # of an environment variable or an additional argument
                result[key] = self._setting(str(value.get("name", "")), item, depth)
            elif key == "replacement" and str(value.get("targetLabel")).startswith("__param_"):
                result[key] = self._hide(item)
            elif key == "message" and name == "terminated" and not self.termination_messages:
                result[key] = self._hide(str(item).splitlines())  # conditions and events quote its lines
            elif name in allowlists.LABEL_FIELDS and _is_embedded(schema) and isinstance(item, str):
                result[key] = self._scalar(key, item, _PROSE)
            else:
                result[key] = self._walk(key, item, _field_schema(schema, key), depth)
        return result

    def _scalar(self, name: str, value: _Value, schema: Schema) -> _Value:
        if _CREDENTIAL_NAME.search(name) and not _SECRET_REFERENCE.fullmatch(name):
            return self._hide(value, secret=True)
        if isinstance(value, dict | list):
            return self._hide(value)
        if not isinstance(value, str):
            return value
        declared = schema.get("type") == "string" or schema.get("x-kubernetes-int-or-string")
        if _is_java_options(name) or not (declared or (_is_embedded(schema) and name in allowlists.KUBERNETES_FIELDS)):
            return self._setting(name, value)
        if schema is not _PROSE:
            self._kept.add(value)
            self._secret.update(credentials_in(value))
        return value

    def _setting(self, name: str, value: _Value, depth: int = 0) -> _Value:
        """Redact the value of a name that the user chose."""
        if depth > MAX_DEPTH or name.lower() in ("headers", "params"):
            return self._hide(value)
        if re.search(CREDENTIAL, name, re.IGNORECASE) and not str(value).startswith(("/etc/", "/var/")):
            return self._hide(value, secret=bool(_CREDENTIAL_NAME.search(name)))
        if isinstance(value, dict):
            return {key: self._setting(key, item, depth + 1) for key, item in value.items()}
        if isinstance(value, list):
            return [self._setting(name, item, depth + 1) for item in value]
        text = str(value)
        if _is_java_options(name):
            return " ".join(self._arguments(text.split()))
        if allowlists.HARMLESS_VALUE.fullmatch(text) or (allowlists.SETTINGS.fullmatch(name) and " " not in text):
            self._kept.add(text)
            self._secret.update(credentials_in(text))
            return value
        return self._hide(value)

    def _arguments(self, arguments: Iterable[_Value]) -> list[str]:
        result = []
        previous = ""
        for argument in map(str, arguments):
            if flag := _FLAG.fullmatch(argument):
                result.append(f"{flag['name']}={self._setting(flag['name'], flag['value'])}")
            elif allowlists.COMMANDS.fullmatch(argument):
                result.append(argument)
            else:
                result.append(str(self._setting(previous, argument)))
            previous = argument if argument.startswith("-") and not flag else ""
        return result

    def _hide(self, value: _Value, *, secret: bool = False) -> _Value:
        """Withhold a value, and remember it so that it is also removed from messages and logs."""
        if value in (None, "", "true", "false") or isinstance(value, bool):
            return value
        for name, item in all_fields({"": value}):
            for leaf in item if isinstance(item, list) else [item]:
                if isinstance(leaf, str | int) and not isinstance(leaf, bool):
                    self._remember(str(leaf), secret=secret or bool(_CREDENTIAL_NAME.search(name)))
        return dict.fromkeys(value, REDACTED) if isinstance(value, dict) else REDACTED

    def _remember(self, text: str, *, secret: bool) -> None:
        self._secret.update(credentials_in(text))
        if secret:
            self._secret.update((text, re.sub(r"^(Bearer|Basic|ApiKey) ", "", text)))
        elif len(text) >= DISTINCTIVE_LENGTH:
            self._withheld.add(text)


def without_quoted_output(data: object) -> object:
    """Drop the line of a termination message that `why` quotes. It may be cut in the middle of a secret."""
    if isinstance(data, dict):
        return {key: without_quoted_output(value) for key, value in data.items()}
    if isinstance(data, list | tuple):
        return [without_quoted_output(item) for item in data]
    return re.sub(r"(exited with code -?[0-9]+): .*", r"\1", data) if isinstance(data, str) else data


def _field_schema(schema: Schema, key: str) -> Schema | None:
    if schema is _PROSE:
        return schema
    if _is_embedded(schema):
        return _EMBEDDED
    declared = (found for name, found in schema.get("properties", {}).items() if name.lower() == key.lower())
    return next(declared, schema.get("additionalProperties"))  # the legacy kinds accept keys in any case


def _is_embedded(schema: Schema) -> bool:
    return not schema or ANYTHING.items() <= schema.items()


def _is_java_options(name: str) -> bool:
    return bool(re.search(r"java[-_]?opt(ion)?s$", name, re.IGNORECASE))


def _parse(text: str | bytes) -> object:
    try:
        return msgspec.json.decode(text)
    except msgspec.DecodeError, ValueError, RecursionError:
        return None
