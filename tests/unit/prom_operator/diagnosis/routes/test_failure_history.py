import pytest

from prom_operator.diagnosis.routes.failure_history import Series, advance
from prom_operator.diagnosis.routes.notifications import FAILED_REQUESTS, REQUESTS, Counter


@pytest.mark.parametrize(
    ("readings", "verdicts"),
    [
        ([(0, 0), (9, 9), (9, 9), (12, 12), (12, 12), (13, 12)], [False, None, None, True, True, False]),
        ([(5, 0), (9, 4), (11, 5)], [False, None, False]),
        ([(9, 4), (9, 4), (10, 5), (11, 6)], [None, None, None, True]),
        ([(3, 3), (4, 4), (0, 0)], [None, True, False]),
    ],
    ids=["lasting", "short outage", "unknown at first", "reset"],
)
def test_verdict_after_each_reading(readings, verdicts):
    labels = {"integration": "slack"}
    histories = {}
    for (sent, failed), verdict in zip(readings, verdicts, strict=True):
        histories = advance(histories, [Counter(REQUESTS, labels, sent), Counter(FAILED_REQUESTS, labels, failed)])
        assert histories[Series("slack", "")].is_failing is verdict
