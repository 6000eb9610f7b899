"""The flags of `triad history`."""

import pytest

from common.cli.backup.history import history_flags
from common.cli.errors import USAGE, CommandError
from common.features.backups.one_time.target import RecoveryTarget

DAY = 86400
NO_FLAGS = {"prefixes": (), "keys": (), "diff": False, "values": False} | dict.fromkeys(
    ("since", "until", "at", "timeline", "limit")
)


def resolve(output=None, **flags):
    return history_flags(lambda: 3 * DAY, output, **NO_FLAGS | flags)


def test_default_is_the_last_rows_of_the_past_day_but_json_has_all():
    flags = resolve()

    assert (flags.view, flags.since.time, flags.until) == ("changes", "1970-01-03T00:00:00.000Z", RecoveryTarget())
    assert (flags.limit, resolve("json").limit) == (50, 0)


def test_end_alone_is_not_cut_off_by_the_default_start():
    assert resolve(until="-2d").since == RecoveryTarget()


def test_since_takes_an_age_as_kubectl_does():
    assert resolve(since="2h").since == resolve(since="-2h").since


@pytest.mark.parametrize(
    ("flags", "advice"),
    [
        ({"at": "5", "diff": True}, "--at names one point"),
        ({"diff": True}, "--diff needs --since"),
        ({"since": "9", "until": "5"}, "Swap them"),
        ({"since": "-1h", "until": "-2h"}, "Swap them"),
        ({"since": ""}, "--since: Expected a revision"),
        ({"at": "2026-01-31 12:00"}, "--at: Expected a time with seconds and a time zone"),
    ],
)
def test_mistake_is_a_usage_error(flags, advice):
    with pytest.raises(CommandError, match=advice) as refused:
        resolve(**flags)
    assert refused.value.exit_code == USAGE
