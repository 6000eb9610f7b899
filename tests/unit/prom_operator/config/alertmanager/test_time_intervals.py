from datetime import UTC, datetime

import pytest

from prom_operator.config.alertmanager.time_intervals import period_contains

SATURDAY_NIGHT = datetime(2026, 2, 28, 23, 30, tzinfo=UTC)


@pytest.mark.parametrize(
    ("period", "expected"),
    [
        ({}, True),
        ({"times": [{"start_time": "23:30", "end_time": "24:00"}]}, True),
        ({"times": [{"start_time": "09:00", "end_time": "23:30"}]}, False),
        ({"weekdays": ["monday:friday"]}, False),
        ({"weekdays": ["friday:monday"]}, True),
        ({"weekdays": ["sunday"], "months": ["march"], "location": "Europe/Berlin"}, True),
        ({"days_of_month": ["-1"]}, True),
        ({"days_of_month": ["1:-2", "30:-1"]}, False),
        ({"months": ["1:3"], "years": ["2027"]}, False),
    ],
)
def test_period_contains(period, expected):
    assert period_contains(period, SATURDAY_NIGHT) == expected
