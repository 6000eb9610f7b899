"""The numbers behind the metric prometheus_operator_managed_resources."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

from common.resources.kind import Kind
from prom_operator.config.errors import ResourceRef, Skipped


def selection_counts(
    kinds: Sequence[Kind], selected: Iterable[ResourceRef], skipped: Iterable[Skipped]
) -> dict[str, float]:
    """Return `Plan.metrics`, with keys such as `Probe/rejected`. A rejected resource also counts as selected."""
    rejected = {item.ref for item in skipped}
    counts: dict[str, float] = {}
    for state, refs in (("selected", rejected.union(selected)), ("rejected", rejected)):
        by_kind = Counter(ref.kind for ref in refs)
        counts |= {f"{kind.resource.kind}/{state}": by_kind[kind.resource.kind] for kind in kinds}
    return counts
