"""When each version of Elasticsearch was tagged, which decides whether an upgrade goes back in time.

Source: releases/elasticsearch.json of github.com/endoflife-date/release-data, which records the dates of Elastic's Git
tags. When you extend the table, add every release up to one date: a version that is missing counts as later than all.
"""

from __future__ import annotations

from datetime import date, timedelta

from common.sdk import Version

_TAGGED = {
    (5, 6): "2017-09-12 09-18 09-26 10-11 11-08 12-07 2018-01-16 01-30 02-20 04-17 06-13 08-23 09-19 11-06 12-11 "
    "2019-02-22 03-19",
    (6, 0): "2017-11-14 12-07",
    (6, 1): "2017-12-14 12-20 2018-01-16 01-30 03-20",
    (6, 2): "2018-02-06 02-08 02-20 03-20 04-17",
    (6, 3): "2018-06-13 07-05 07-24",
    (6, 4): "2018-08-17 09-18 10-02 11-06",
    (6, 5): "2018-11-14 11-20 12-07 12-11 12-25",
    (6, 6): "2019-01-29 02-22 03-12",
    (6, 7): "2019-03-26 04-04 05-02",
    (6, 8): "2019-05-20 06-20 07-30 09-05 10-23 11-20 12-18 2020-03-04 03-31 05-13 06-03 07-27 08-18 10-22 "
    "2021-02-10 03-23 05-25 07-07 08-03 09-21 10-14 12-13 12-19 2022-01-13",
    (7, 0): "2019-04-10 05-01",
    (7, 1): "2019-05-20 05-28",
    (7, 2): "2019-06-25 07-30",
    (7, 3): "2019-07-31 08-22 09-12",
    (7, 4): "2019-10-01 10-23 10-31",
    (7, 5): "2019-12-02 12-18 2020-01-21",
    (7, 6): "2020-02-11 03-04 03-31",
    (7, 7): "2020-05-13 06-03",
    (7, 8): "2020-06-18 07-27",
    (7, 9): "2020-08-18 09-03 09-24 10-22",
    (7, 10): "2020-11-11 12-09 2021-01-14",
    (7, 11): "2021-02-10 02-17 03-10",
    (7, 12): "2021-03-23 04-27",
    (7, 13): "2021-05-25 06-02 06-14 07-07 07-20",
    (7, 14): "2021-08-03 09-01 09-21",
    (7, 15): "2021-09-22 10-14 11-10",
    (7, 16): "2021-12-07 12-13 12-19 2022-01-13",
    (7, 17): "2022-02-01 02-28 03-31 04-20 05-24 06-28 08-24 10-25 12-08 2023-02-02 05-02 06-29 07-25 09-06 10-10 "
    "11-13 12-12 2024-01-23 02-06 03-26 04-10 05-03 06-13 07-24 09-04 10-14 11-25 2025-01-09 02-18 06-18",
    (8, 0): "2022-02-10 03-01",
    (8, 1): "2022-03-08 03-22 03-31 04-20",
    (8, 2): "2022-05-03 05-24 05-26 06-14",
    (8, 3): "2022-06-28 06-30 07-07 07-28",
    (8, 4): "2022-08-24 08-30 09-20 10-05",
    (8, 5): "2022-11-01 11-15 11-22 12-08",
    (8, 6): "2023-01-10 01-26 02-16",
    (8, 7): "2023-03-30 05-02",
    (8, 8): "2023-05-25 06-08 06-29",
    (8, 9): "2023-07-25 08-17 09-06",
    (8, 10): "2023-09-12 09-18 09-21 10-10 10-17",
    (8, 11): "2023-11-07 11-13 12-07 12-12 2024-01-11",
    (8, 12): "2024-01-17 02-06 02-22",
    (8, 13): "2024-03-26 04-02 04-08 05-03 05-14",
    (8, 14): "2024-06-05 06-12 07-01 07-06",
    (8, 15): "2024-08-03 09-02 09-18 10-10 11-06 11-21",
    (8, 16): "2024-11-08 11-19 12-12 2025-01-10 02-06 02-27 03-19",
    (8, 17): "2024-12-11 2025-01-10 02-06 02-27 03-21 04-09 04-30 05-21 06-17 07-15 08-05",
    (8, 18): "2025-04-10 04-29 05-23 06-19 07-16 08-05 08-25 09-10 10-02",
    (8, 19): "2025-07-23 08-05 08-11 08-25 09-16 10-03 10-21 11-06 11-26 12-16 2026-01-08 01-28 02-23 03-16 04-02",
    (9, 0): "2025-04-08 04-30 05-28 06-18 07-16 08-06 08-23 09-10 10-02",
    (9, 1): "2025-07-23 08-04 08-11 08-23 09-16 10-02 10-21 11-06 11-26 12-16 2026-01-08",
    (9, 2): "2025-10-21 11-06 11-27 12-15 2026-01-07 01-28 02-23 03-16 04-02",
    (9, 3): "2026-01-28 02-23 03-16 04-01",
}
"""The dates of each minor version's patches, from patch 0 on. A date without a year has that of the one before it."""
TAGGING_SPREAD = timedelta(days=2)
"""How far apart the tags of versions are that come out together, as 8.18.0 and 9.0.0 did. It applies from 9.0 on."""


def _parse() -> dict[tuple[int, ...], date]:
    dates: dict[tuple[int, ...], date] = {}
    for minor, patches in _TAGGED.items():
        year = ""
        for patch, day in enumerate(patches.split()):
            year = day[:-5] or year
            dates[(*minor, patch)] = date.fromisoformat(year + day[-5:])
    return dates


RELEASE_DATES = _parse()
"""The dates by version, lowest version first."""


def is_in_release_order(running: Version, desired: Version) -> bool | None:
    """Whether the higher version `desired` came out no earlier than `running`. None if both are too new to tell.

    Elastic maintains several minor versions at once, and a later patch of an older one has fixes and wire format
    changes that an earlier release of a newer one lacks. Source: Elastic, "Upgrade your deployment or cluster",
    out-of-order releases. OpenSearch, whose versions are below the table, documents no such rule.
    """
    if running[:2] == desired[:2] or running < min(RELEASE_DATES):
        return True
    before = RELEASE_DATES.get(running)
    after = RELEASE_DATES.get(desired)
    if after is None:
        return True if before is not None or running.patch == 0 else None  # minor versions begin in order
    return before is not None and before <= (after + TAGGING_SPREAD if desired.major >= 9 else after)
