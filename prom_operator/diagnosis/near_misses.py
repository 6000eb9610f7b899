"""Finds the object that a selector was probably meant to match, and the edit after which it does."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from common.sdk.resources import corrected
from prom_operator.api.shared import LabelSelector
from prom_operator.config.prometheus.kubernetes_sd import selector_text
from prom_operator.diagnosis.inventory import Listed
from prom_operator.diagnosis.selection import unmet_part


def nearest[T: Listed](selector: LabelSelector, candidates: Iterable[T], name: str) -> T | None:
    """Return the candidate that comes closest to the selector of the object called `name`, if any is close."""
    scored = ((_closeness(selector, candidate, name), candidate) for candidate in candidates)
    score, best = max(scored, key=lambda pair: pair[0], default=(0, None))
    return best if score > 0 else None


def _closeness(selector: LabelSelector, candidate: Listed, name: str) -> int:
    """A shared name or a misspelling counts for more than labels in common, which a whole Helm release has."""
    labels = candidate.metadata.labels
    unmet = unmet_part(selector, labels)
    misspelled = sum(is_misspelled(key, text, labels) for key, text in unmet.match_labels.items())
    in_common = len(selector.match_labels) - len(unmet.match_labels)
    return 4 * (candidate.metadata.name == name) + 2 * misspelled + in_common


def is_misspelled(key: str, text: str, labels: Mapping[str, str]) -> bool:
    """Whether the labels have the value under another key, or another spelling of it under this key."""
    return text in labels.values() or (key in labels and corrected(text, [labels[key]]) is not None)


def difference(selector: LabelSelector, candidate: Listed) -> str:
    """Say what a candidate lacks, and what it has instead."""
    labels = candidate.metadata.labels
    unmet = unmet_part(selector, labels)
    keys = {*unmet.match_labels, *(item.key for item in unmet.match_expressions)}
    instead = {key: text for key, text in labels.items() if key in keys or text in unmet.match_labels.values()}
    has = f" and has {labels_text(instead)}" if instead else ""
    return f"{candidate} lacks {selector_text(unmet)}{has}"


def labels_text(labels: Mapping[str, str]) -> str:
    """Return labels as kubectl shows them."""
    return ",".join(f"{key}={text}" for key, text in sorted(labels.items()))
