"""Restrict the files that an AlertmanagerConfig may read in the Alertmanager container.

A receiver sends the content of such a file to an address of its author's choice.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

import msgspec

from common.sdk import JsonMapping
from prom_operator.config.alertmanager.validation import integrations
from prom_operator.config.errors import ConfigError
from prom_operator.config.published import published_text
from prom_operator.config.yaml_text import load_yaml

GENERATED_KEY = "alertmanager.yaml.gz"


class FileReference(NamedTuple):
    """A setting of a receiver that names a file."""

    receiver: str
    setting: str
    file: str


def file_references(receivers: Iterable[JsonMapping]) -> Iterator[tuple[str, FileReference]]:
    """Yield each reference with its path. Those in a `tls_config` are the operator's own, and are not included."""
    for i, receiver in enumerate(receivers):
        for kind, j, item in integrations(receiver):
            for name, value in item.items():
                if name.endswith("_file"):
                    yield f"receivers[{i}].{kind}[{j}].{name}", FileReference(receiver["name"], name, value)


def loaded_references(secret_data: bytes | msgspec.Raw) -> frozenset[FileReference]:
    """Return the references in the generated Secret, given its data as JSON. An unreadable Secret has none."""
    try:
        text = published_text(secret_data, GENERATED_KEY)
        return frozenset(reference for _, reference in file_references(load_yaml(text, GENERATED_KEY)["receivers"]))
    except LookupError, TypeError, AttributeError, ConfigError:
        return frozenset()
