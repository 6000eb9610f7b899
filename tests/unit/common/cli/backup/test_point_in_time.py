import pytest

from common.cli.backup.point_in_time import parse_target
from common.cli.errors import USAGE, CommandError
from common.features.backups.one_time.target import RecoveryTarget

NOW = 86400.5


@pytest.mark.parametrize(
    ("text", "target"),
    [
        ("latest", {}),
        ("48211", {"revision": 48211}),
        ("2026-01-31T12:00:00Z", {"time": "2026-01-31T12:00:00Z"}),
        ("2026-01-31 13:00:00.123456789+01:00", {"time": "2026-01-31T13:00:00.123456789+01:00"}),
        ("-1h30m", {"time": "1970-01-01T22:30:00.500Z"}),
        ("-1d", {"time": "1970-01-01T00:00:00.500Z"}),
    ],
)
def test_revisions_times_and_ages_are_told_apart(text, target):
    assert parse_target(text, "1-ab", NOW) == RecoveryTarget(timeline="1-ab", **target)


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        *((text, "such as 48211") for text in ("", "0", "-5", "10m", "9" * 30, "2026-02-30T12:00:00Z", "yesterday")),
        *((text, "time zone") for text in ("2026-01-31T12:00:00", "2026-01-31", "2026-01-31T12:00Z")),
        ("s3://backups", "--destination"),
    ],
)
def test_anything_else_is_a_usage_error(text, advice):
    with pytest.raises(CommandError, match=advice) as refused:
        parse_target(text, None, NOW)
    assert refused.value.exit_code == USAGE
