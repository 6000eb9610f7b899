"""Compares pod templates without knowing the operator's registry mirror or the API server's defaults."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from msgspec import Struct

from common.json_types import JsonMapping
from common.kube.compare import covers

Template = JsonMapping


class Templates(Struct, frozen=True, kw_only=True):
    """The pod templates of a cluster before an edit."""

    desired: Mapping[str, Template] = {}
    """By workload, as this process builds them from the spec in effect."""
    live: Mapping[str, Template] = {}
    """By workload, as the API server stores them."""
    earlier: Mapping[str, Template] = {}
    """By outdated pod, the stored template that it was created from."""
    resized: Mapping[str, Template] = {}
    """By pod, the edited template that it gets without a restart."""

    def is_unchanged(self, workload: str, template: Template) -> bool:
        """Whether applying the template leaves the revision of a workload as it is."""
        if workload in self.desired:
            return is_equivalent(self.desired[workload], template)
        return workload not in self.live or covers(self.live[workload], template)

    def is_reverted_to(self, pod: str, workload: str, template: Template) -> bool:
        """Whether a changed template is the one that an outdated pod already has."""
        if pod not in self.earlier or workload not in self.desired or self.is_unchanged(workload, template):
            return False
        return is_stored_as(template, self.earlier[pod], example=(self.desired[workload], self.live[workload]))


def is_equivalent(one: object, other: object) -> bool:
    """Whether the API server stores both as the same, as it does with 1Gi and 1024Mi."""
    if one == other:
        return True
    return covers(one, other) and covers(other, one) and set(_empty_strings(one)) == set(_empty_strings(other))


def _empty_strings(value: object, path: str = "") -> Iterator[str]:
    """Yield their paths. In a fragment of a template, `covers` cannot tell an empty label from an omitted field."""
    if isinstance(value, dict | list):
        for name, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _empty_strings(item, f"{path}.{name}")
    elif value == "":
        yield path


def is_stored_as(template: Template, stored: Template, *, example: tuple[Template, Template]) -> bool:
    """Whether `stored` differs from `template` only as the stored one of the example differs from its template."""
    return set(_differences(stored, template)) <= set(_differences(example[1], example[0]))


def _differences(stored: object, desired: object, path: str = "") -> Iterator[tuple[str, str, str]]:
    if is_equivalent({path.rpartition(".")[2]: stored}, {path.rpartition(".")[2]: desired}):
        return
    if isinstance(stored, dict) and isinstance(desired, dict):
        for name in stored.keys() | desired.keys():
            yield from _differences(stored.get(name), desired.get(name), f"{path}.{name}")
    elif isinstance(stored, list) and isinstance(desired, list) and len(stored) == len(desired):
        for one, other in zip(stored, desired, strict=True):
            yield from _differences(one, other, path)
    else:
        yield path, repr(stored), repr(desired)
