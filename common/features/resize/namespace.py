"""Whether a namespace admits pods with their new resources. Pure.

A dry run judges one pod, so it cannot tell whether the quota has room for the growth of all.
Source: Kubernetes, "Resource Quotas" and "Limit Ranges".
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from common.features.resize import sizes
from common.features.resize.observation import Candidate, WholeObject
from common.features.resize.sizes import LIMITS, REQUESTS, Setting
from common.json_types import JsonMapping
from common.kube.quantity import parse_quantity

_DEFAULTS = {REQUESTS: "defaultRequest", LIMITS: "default"}


class Admission:
    """Judges the pods of one cluster together, so that a change does not stop halfway for lack of quota."""

    def __init__(
        self, candidates: Sequence[Candidate], quotas: Sequence[WholeObject], ranges: Sequence[WholeObject]
    ) -> None:
        self._quotas = quotas
        self._ranges = [(one.metadata.name, item) for one in ranges for item in one.spec.get("limits") or ()]
        defaults = [item for _, item in self._ranges if item["type"] == "Container"]
        self._successors = {candidate.name: _Successor(candidate, defaults) for candidate in candidates}
        self._growth: dict[tuple[str, str], Decimal] = {}

    def rejection(self, pod: str, *, recreated: bool) -> str:
        """Say why the API server would reject a pod's new resources; empty if it would not."""
        return next(self._rejections(self._successors[pod], recreated), "")

    def _rejections(self, successor: _Successor, recreated: bool) -> Iterator[str]:
        for name, item in self._ranges:
            yield from (f"LimitRange {name} {problem}" for problem in _range_problems(successor, item))
        for quota in filter(successor.is_counted_by, self._quotas):
            for entry in quota.spec.get("hard", {}):
                if problem := self._quota_problem(successor, quota, entry, recreated):
                    yield f"ResourceQuota {quota.metadata.name} {problem}"

    def _quota_problem(self, successor: _Successor, quota: WholeObject, entry: str, recreated: bool) -> str:
        section = LIMITS if entry.startswith(f"{LIMITS}.") else REQUESTS
        resource = entry.removeprefix(f"{section}.")
        for setting in successor.removed:
            if (setting.section, setting.resource) == (section, resource) and resource in (sizes.CPU, sizes.MEMORY):
                return f"requires {setting}"
        growth = successor.growth(section, resource)
        if growth > 0:
            growth = self._total_growth(quota, section, resource)
        elif not recreated or not successor.total(section, resource):
            return ""
        hard = quota.spec["hard"][entry]
        needed = parse_quantity(quota.status.get("used", {}).get(entry, 0)) + growth
        if needed <= parse_quantity(hard):
            return ""
        return f"allows {hard} of {entry}, and the namespace would use {format_amount(needed, resource)}"

    def _total_growth(self, quota: WholeObject, section: str, resource: str) -> Decimal:
        key = (quota.metadata.name, f"{section}.{resource}")
        if key not in self._growth:
            growths = (one.growth(section, resource) for one in self._successors.values() if one.is_counted_by(quota))
            self._growth[key] = sum((growth for growth in growths if growth > 0), Decimal(0))
        return self._growth[key]


def format_amount(value: Decimal | int, resource: str) -> str:
    """Return a quantity for a message. Bytes are rounded up."""
    if resource in (sizes.MEMORY, "ephemeral-storage"):
        return f"{-(-int(value) // 2**20)}Mi"
    return f"{Decimal(value).normalize():f}"


class _Successor:
    """The pod that would replace a candidate. Webhooks are taken to add what they added before."""

    def __init__(self, candidate: Candidate, defaults: Sequence[JsonMapping]) -> None:
        self._candidate = candidate
        own = {
            one["name"] for template in (candidate.old or {}, candidate.new) for one in sizes.containers_of(template)
        }
        self._spec = {**candidate.pod["spec"], **candidate.new["spec"]}
        for name in sizes.CONTAINER_LISTS:
            injected = (one for one in candidate.pod["spec"].get(name) or () if one["name"] not in own)
            self._spec[name] = [*injected, *(candidate.new["spec"].get(name) or ())]
        self.containers: list[str] = [one["name"] for one in sizes.containers_of({"spec": self._spec})]
        desired = sizes.sizes_of(candidate.new) | candidate.requested | candidate.changes
        self.sizes = {one: quantity for one, quantity in desired.items() if quantity}
        for item in defaults:
            for section, name in _DEFAULTS.items():
                for resource, quantity in item.get(name, {}).items():
                    self.sizes = {Setting(one, section, resource): quantity for one in self.containers} | self.sizes
        self.removed = [one for one in candidate.changes if one not in self.sizes and one.container in self.containers]

    def total(self, section: str, resource: str) -> Decimal:
        return sizes.pod_total({"spec": self._spec}, self.sizes, section, resource)

    def growth(self, section: str, resource: str) -> Decimal:
        present = sizes.pod_total(self._candidate.pod, self._candidate.requested, section, resource)
        return self.total(section, resource) - present

    def is_counted_by(self, quota: WholeObject) -> bool:
        terms = [{"scopeName": scope, "operator": "Exists"} for scope in quota.spec.get("scopes", ())]
        terms += quota.spec.get("scopeSelector", {}).get("matchExpressions", ())
        return all(map(self._is_in_scope, terms))

    def _is_in_scope(self, term: JsonMapping) -> bool:
        if term["scopeName"] != "PriorityClass":
            return term["scopeName"] in ("NotTerminating", "NotBestEffort")
        name = self._spec.get("priorityClassName")
        matches = name in term["values"] if term.get("values") else bool(name)
        return matches == (term["operator"] in ("In", "Exists"))


def _range_problems(successor: _Successor, item: JsonMapping) -> Iterator[str]:
    for resource in (sizes.CPU, sizes.MEMORY, "ephemeral-storage"):
        if item["type"] == "Pod":
            yield from _violations(
                item, resource, successor.total(REQUESTS, resource), successor.total(LIMITS, resource)
            )
        elif item["type"] == "Container":
            for name in successor.containers:
                request = sizes.amount(successor.sizes, Setting(name, REQUESTS, resource))
                limit = sizes.amount(successor.sizes, Setting(name, LIMITS, resource))
                yield from _violations(item, resource, request, limit)


def _violations(item: JsonMapping, resource: str, request: Decimal, limit: Decimal) -> Iterator[str]:
    each = f"for each {item['type'].lower()}"
    if (least := item.get("min", {}).get(resource)) and request < parse_quantity(least):
        yield f"requires a {resource} request of at least {least} {each}"
    if (most := item.get("max", {}).get(resource)) and not 0 < limit <= parse_quantity(most):
        yield f"requires a {resource} limit of at most {most} {each}"
    if (ratio := item.get("maxLimitRequestRatio", {}).get(resource)) and not 0 < limit <= request * parse_quantity(
        ratio
    ):
        yield f"requires a {resource} limit of at most {ratio} times the request {each}"
    if (default := item.get("default", {}).get(resource)) and parse_quantity(default) == limit < request:
        yield f"sets a default {resource} limit of {default}, which is below the request"
