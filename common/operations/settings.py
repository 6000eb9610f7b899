"""Reads a resource's settings for routine operations from its spec or its annotations. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache

import msgspec
import yaml
from msgspec import Struct
from msgspec.structs import replace

from common.control.admission import OperationType
from common.control.condition import epoch
from common.control.operation_status import reported_running
from common.control.plan import Plan, SpecFinding
from common.control.verdict import HIBERNATED, failing
from common.kube.objects import HIBERNATED_REPLICAS, StatefulSet
from common.kube.quantity import QuantityError, to_bytes
from common.operations import api
from common.operations.hibernation import Hibernation
from common.operations.window import Window, window_at, with_window
from common.resources.fields import Timestamp, in_plain_words
from common.resources.kind import CustomResource
from common.workload.yaml_loader import Loader

MAX_WINDOWS_LENGTH = 4096
_WINDOWS_EXAMPLE = '[{schedule: "0 2 * * sat", duration: 4h, timeZone: Europe/Berlin}]'


class Operations(Struct, frozen=True, kw_only=True):
    """The settings in effect at one time. The default is that of a resource without any."""

    window: Window = Window()
    hibernation: Hibernation = Hibernation()
    rebalances: bool = False
    """Whether a pod may be restarted to move it off a crowded node."""
    max_size: int = 0
    """The limit of volume growth in bytes, if an annotation sets it. A spec has it next to each size."""
    problems: tuple[SpecFinding, ...] = ()
    """Invalid annotations. None of them starts or stops anything."""


def read_operations(
    resource: CustomResource, stateful_sets: Iterable[StatefulSet], now: float, *, ignore_windows: bool = False
) -> Operations:
    """Return the settings of a resource that owns `stateful_sets`."""
    stopped = any(HIBERNATED_REPLICAS in found.metadata.annotations for found in stateful_sets)
    if resource.kind.operations is None:
        return Operations()
    reader, spec = _Annotations(resource.metadata.annotations), resource.spec
    windows: Sequence[api.MaintenanceWindow] | None
    if resource.kind.operations == "spec":
        windows, hibernated, rebalancing, max_size = spec.maintenance_windows, spec.hibernated, spec.rebalancing, 0
    else:
        windows, max_size = reader.windows(), reader.max_size()
        hibernated = reader.choice(api.HIBERNATED_ANNOTATION, ("false", "true"), str(stopped).lower()) == "true"
        rebalancing = reader.choice(api.REBALANCING_ANNOTATION, ("Report", "Move"), "Report")
    open_until = reader.open_until()
    if windows is not None:
        window = window_at(windows, now, open_until)
    else:
        window = Window(changes_at=open_until) if open_until > now else Window(is_closed=True)
    return Operations(
        window=Window() if ignore_windows else window,
        hibernation=Hibernation(
            requested=hibernated, stopped=stopped, resuming=not (hibernated and stopped) and _was_down(resource)
        ),
        rebalances=rebalancing == "Move",
        max_size=max_size,
        problems=tuple(reader.problems),
    )


def _was_down(resource: CustomResource) -> bool:
    """Whether the status last reported a hibernation or a resume. Earlier releases have only the condition."""
    reported = reported_running(resource) & {OperationType.HIBERNATE, OperationType.RESUME}
    return bool(reported) or resource.condition(HIBERNATED).get("status") == "True"


def with_operations(plan: Plan, operations: Operations, now: float, deferred: Sequence[str] = ()) -> Plan:
    """Add the conditions for the `deferred` work and for invalid annotations to a plan that has its others."""
    if operations.problems:
        plan = replace(plan, conditions=(*plan.conditions, failing("AnnotationsValid", operations.problems)))
    return with_window(plan, operations.window, now, deferred)


class _Annotations:
    """Parses annotations, and collects their problems."""

    def __init__(self, annotations: Mapping[str, str]) -> None:
        self._annotations = annotations
        self.problems: list[SpecFinding] = []

    def windows(self) -> Sequence[api.MaintenanceWindow] | None:
        found = _parse_windows(self._annotations.get(api.WINDOWS_ANNOTATION, "[]"))
        if not isinstance(found, str):
            return found
        self._report(
            api.WINDOWS_ANNOTATION, f"{found}. Maintenance waits until it is a list such as {_WINDOWS_EXAMPLE}"
        )
        return None

    def choice(self, name: str, values: tuple[str, str], if_invalid: str) -> str:
        """The first value is the default."""
        value = self._annotations.get(name, values[0])
        if value not in values:
            self._report(name, f"{value[:40]!r} is ignored; use {' or '.join(values)}")
        return value if value in values else if_invalid

    def max_size(self) -> int:
        if (text := self._annotations.get(api.MAX_SIZE_ANNOTATION)) is None:
            return 0
        with suppress(QuantityError):
            if (size := to_bytes(text)) > 0:
                return size
        self._report(api.MAX_SIZE_ANNOTATION, f"{text[:40]!r} is ignored; use a size such as 200Gi")
        return 0

    def open_until(self) -> float:
        if (text := self._annotations.get(api.OPEN_UNTIL_ANNOTATION)) is None:
            return 0.0
        with suppress(ValueError, OverflowError):
            until = epoch(msgspec.convert(text, Timestamp))
            if until < _YEAR_9999:
                return until
        self._report(api.OPEN_UNTIL_ANNOTATION, f"{text[:40]!r} is ignored; use a time such as 2026-01-31T12:00:00Z")
        return 0.0

    def _report(self, name: str, message: str) -> None:
        field = f"metadata.annotations.{name}"
        self.problems.append(SpecFinding("InvalidAnnotation", f"Annotation {name}: {message}", field))


_YEAR_9999 = epoch("9999-01-01T00:00:00Z")
"""A later time may be in year 10000 in UTC, which cannot be formatted."""


class _StrictWindow(api.MaintenanceWindow, forbid_unknown_fields=True, frozen=True):
    """No schema rejects a misspelled time zone field in an annotation."""


@lru_cache(maxsize=256)
def _parse_windows(text: str) -> tuple[api.MaintenanceWindow, ...] | str:
    """Return the windows, or what is wrong with them."""
    if len(text) > MAX_WINDOWS_LENGTH:
        return f"it is longer than {MAX_WINDOWS_LENGTH} characters"
    try:
        raw: object = yaml.load(text, Loader)  # noqa: S506 - a safe loader
        return msgspec.convert(raw, tuple[_StrictWindow, ...])
    except msgspec.ValidationError as error:
        return in_plain_words(str(error).partition(" matching regex")[0].replace("`$", "`"))[:300]
    except (yaml.YAMLError, RecursionError, ValueError):
        return "it is not valid YAML or JSON"
