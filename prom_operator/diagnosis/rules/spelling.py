"""Tell a misspelled metric name or label value from one that is only similar.

Healthy servers are full of similar names that mean different things, such as node_load1 and node_load5, or
kube_job_failed and kube_job_status_failed. So similarity gives a hint, and only a few kinds of difference are evidence.
"""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection
from itertools import zip_longest

MIN_WORD_CHARS = 5
"""Shorter words that differ in one letter are usually both intended, such as nfs and xfs."""
MIN_SIMILARITY = 0.8
_WORD = re.compile(r"[^\W_]+")
_OMITTED_SUFFIXES = ("_total", "_seconds", "_bytes", "_seconds_total", "_bytes_total")


def intended_metric(name: str, stored: Collection[str]) -> str | None:
    """Return the stored metric that a missing one was evidently meant to be.

    A surplus suffix is no evidence: a counter without series yet often has a gauge of the same name beside it.
    Nor is a colon, with which a recording rule sets its result apart from its input.
    """
    for suffix in _OMITTED_SUFFIXES:
        if name + suffix in stored:
            return name + suffix
    return intended_value(name, [other for other in stored if (":" in other) == (":" in name)])


def intended_value(text: str, stored: Collection[str]) -> str | None:
    """Return a stored text that differs only in case and punctuation, or in one letter of a long word."""
    words = _words(text)
    same_length = (other for other in stored if abs(len(other) - len(text)) <= 1)
    return min((other for other in same_length if _is_misspelling(words, _words(other))), default=None)


def nearest_metric(name: str, stored: Collection[str]) -> str | None:
    """Return the most similar metric among those with the same first word, if one is close."""
    first_word = name.partition("_")[0]
    related = [other for other in stored if other.startswith(first_word)]
    return next(iter(difflib.get_close_matches(name, related, 1, MIN_SIMILARITY)), None)


def by_similarity(text: str, stored: Collection[str]) -> list[str]:
    """Return the stored texts, the most similar first."""
    return sorted(stored, key=lambda other: (-difflib.SequenceMatcher(None, text, other).ratio(), other))


def _words(text: str) -> list[str]:
    return _WORD.findall(text.lower())


def _is_misspelling(words: list[str], others: list[str]) -> bool:
    if not words or len(words) != len(others):
        return False
    different = [(word, other) for word, other in zip(words, others, strict=True) if word != other]
    return not different or (len(different) == 1 and _is_one_edit(*different[0]))


def _is_one_edit(word: str, other: str) -> bool:
    """Whether one letter was added, omitted or replaced, or two were swapped. Words with digits are identifiers."""
    if not (word + other).isalpha() or max(len(word), len(other)) < MIN_WORD_CHARS:
        return False
    common = next(index for index, (left, right) in enumerate(zip_longest(word, other)) if left != right)
    rest, other_rest = word[common:], other[common:]
    swapped = rest[1:2] + rest[:1] + rest[2:]
    return other_rest in (rest[1:], swapped) or other_rest[1:] in (rest, rest[1:])
