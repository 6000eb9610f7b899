"""The comparison of a copy's data names what the edit has broken."""

import pytest

from es_operator.rehearsal.comparison import compare, summarize
from es_operator.rehearsal.observation import CopyData

INDICES = {f"logs-{number:03}": 2 for number in range(300)}


def summary(documents=INDICES, **more):
    return summarize(CopyData(documents=documents, **more))


@pytest.mark.parametrize(
    ("after", "matches", "text"),
    [
        (summary(), True, "600 documents in 300 indices, and a search succeeds"),
        (summary(INDICES | {"logs-001": 1}), False, "changed: logs-001"),
        (summary(INDICES | {"logs-299": 1}), False, "has 599 documents"),
        (summary(search_error="500 no such codec"), False, "no such codec"),
        (summary(archived_settings=("old.limit",)), False, "old.limit"),
    ],
)
def test_comparison(after, matches, text):
    result = compare(summary(), after)
    assert result.matches is matches
    assert text in result.message


def test_what_proves_nothing_is_not_reported_as_checked():
    assert compare(summary({}), summary({})).matches is None
    assert compare(summary(search_error="400"), summary(search_error="400")).unchecked
