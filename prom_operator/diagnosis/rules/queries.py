"""The instant queries that show what a selector matches, joined so that many share one request.

Each reads one sample of the series of one metric, and returns a bounded number of series.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from msgspec import Struct

from prom_operator.config.promql.labels import LEGACY_NAME
from prom_operator.config.promql.selectors import Matcher, Selector, quoted

MAX_VALUES = 100
MAX_BATCH_CHARS = 4000  # a proxy may refuse a URL of more than 8 KiB
_POSITION_LABEL = "triad_query"

type Labels = Mapping[str, str]


class _Sample(Struct, frozen=True):
    metric: dict[str, str]


class _Vector(Struct, frozen=True):
    result: list[_Sample] = []


class QueryResponse(Struct, frozen=True):
    """The result of an instant query, without its values."""

    data: _Vector


class NamesResponse(Struct, frozen=True):
    """The values of a label."""

    data: frozenset[str] = frozenset()


def any_series(selector: Selector) -> str:
    """Return a query that has a result if the selector matches a series."""
    return f"count({selector})"


def values_instead(selector: Selector, matcher: Matcher) -> str:
    """Return a query for the values of a matcher's label among the series that satisfy the other matchers."""
    others = Selector(selector.metric, tuple(other for other in selector.matchers if other != matcher))
    label = matcher.label if LEGACY_NAME.fullmatch(matcher.label) else quoted(matcher.label)
    return f"topk({MAX_VALUES}, count by ({label}) ({others}))"


def batches(queries: Iterable[str]) -> Iterator[list[str]]:
    """Divide queries into the groups that fit in a request."""
    batch: list[str] = []
    for query in queries:
        if batch and len(joined([*batch, query])) > MAX_BATCH_CHARS:
            yield batch
            batch = []
        batch.append(query)
    if batch:
        yield batch


def joined(batch: Sequence[str]) -> str:
    """Return one query for the results of all, each labeled with the position of its query."""
    return " or ".join(
        f'label_replace({query},"{_POSITION_LABEL}","{position}","","")' for position, query in enumerate(batch)
    )


@dataclass
class Results:
    """What the shards of one server have answered."""

    _series: dict[str, list[list[Labels]]] = field(default_factory=dict)

    def add(self, batch: Sequence[str], shards: Sequence[QueryResponse]) -> None:
        """Record each shard's response to a joined batch."""
        for position, query in enumerate(batch):
            self._series[query] = [
                [sample.metric for sample in shard.data.result if sample.metric.get(_POSITION_LABEL) == str(position)]
                for shard in shards
            ]

    def missing(self, queries: Iterable[str]) -> list[str]:
        """Return the distinct queries that have no result yet."""
        return [query for query in dict.fromkeys(queries) if query not in self._series]

    def by_shard(self, selector: Selector) -> list[bool]:
        """Return whether the selector matches a series, for each shard."""
        return [bool(series) for series in self._series[any_series(selector)]]

    def matches(self, selector: Selector) -> bool:
        """Whether the selector matches a series on any shard."""
        return any(self.by_shard(selector))

    def values(self, selector: Selector, matcher: Matcher) -> set[str]:
        """Return the result of `values_instead`. A series without the label gives the empty string."""
        shards = self._series[values_instead(selector, matcher)]
        return {labels.get(matcher.label, "") for series in shards for labels in series}
