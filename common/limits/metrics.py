"""Parses selected metrics from a page in Prometheus's text format.

prometheus_client needs tens of milliseconds for a whole page, and operators poll every pod. It therefore gets only the
lines of the requested metrics, and a limited number of them.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterable
from itertools import islice

from prometheus_client.parser import text_string_to_metric_families
from prometheus_client.samples import Sample

MAX_SAMPLES = 1000
MAX_SAMPLE_BYTES = 512
"""For the labels and the value. A longer line is skipped."""


def parse_samples(page: bytes, names: Iterable[str], limit: int | None = MAX_SAMPLES) -> list[Sample]:
    """Return the samples with these names. Malformed lines, NaN and infinite values are skipped."""
    alternatives = "|".join(map(re.escape, names))
    # A literal newline is found several times faster than `^`.
    pattern = rf"\n((?:{alternatives})[ {{].{{1,{MAX_SAMPLE_BYTES}}})$"
    lines = islice(re.finditer(pattern.encode(), b"\n" + page, re.MULTILINE), limit)
    return [sample for line in lines if (sample := _parse_line(line[1])) is not None]


def parse_values(page: bytes, names: Iterable[str]) -> dict[str, float]:
    """Return the values of the metrics with these names that have no labels."""
    return {sample.name: float(sample.value) for sample in parse_samples(page, names) if not sample.labels}


def _parse_line(line: bytes) -> Sample | None:
    try:
        (family,) = text_string_to_metric_families(line.decode())
        (sample,) = family.samples
        return sample if math.isfinite(sample.value) else None
    except ValueError, IndexError, OverflowError:  # the last two for a blank label name and for a huge integer
        return None
