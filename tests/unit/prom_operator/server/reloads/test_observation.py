"""A failure is reported only when the reloader's counters confirm it."""

import pytest

from prom_operator.server.reloads.observation import Outcome, PodReload, Reading, ReloadHistory

GOOD = Reading(last_reload_succeeded=True, failed_reloads=0, passes=1, failed_passes=0)


def failing(failed_reloads: int) -> Reading:
    return Reading(False, failed_reloads, 1, 0)


def passes(total: int, failed: int) -> Reading:
    return Reading(True, 0, total, failed)


def outcomes(*readings: Reading | None) -> str:
    """Return the outcome after each check. None is a check without an answer."""
    history = ReloadHistory(PodReload("a"))
    found = []
    for reading in readings:
        history = history.missed("no answer") if reading is None else history.answered(reading)
        found.append(history.result.outcome.value)
    return " ".join(found)


@pytest.mark.parametrize(
    ("readings", "expected"),
    [
        pytest.param((Reading(False, 0, 0, 0),), "succeeded", id="a ruler has not had to reload yet"),
        pytest.param((failing(9), failing(9), Reading(True, 9, 1, 0)), "pending pending succeeded", id="slow start"),
        pytest.param((GOOD, failing(1), Reading(True, 1, 2, 0)), "succeeded succeeded succeeded", id="one attempt"),
        pytest.param(
            (GOOD, failing(1), failing(2), failing(2), Reading(True, 3, 2, 0)),
            "succeeded succeeded rejected rejected succeeded",
            id="rejected, then fixed",
        ),
        pytest.param(
            (GOOD, passes(3, 1), passes(3, 1), passes(4, 2), passes(4, 2), passes(6, 3), passes(7, 3)),
            "succeeded succeeded succeeded unreadable unreadable unreadable succeeded",
            id="unreadable, then fixed",
        ),
        pytest.param((passes(9, 2), passes(10, 2)), "pending succeeded", id="unreadable long ago"),
        pytest.param((failing(9), failing(3), failing(4)), "pending pending rejected", id="the reloader restarted"),
        pytest.param((GOOD, None, None, GOOD, None), " ".join(["succeeded"] * 5), id="brief outages"),
        pytest.param(
            (GOOD, None, None, None, None, GOOD),
            "succeeded succeeded succeeded unreachable unreachable succeeded",
            id="long outage",
        ),
    ],
)
def test_outcomes(readings: tuple[Reading | None, ...], expected: str) -> None:
    assert outcomes(*readings) == expected


def test_only_an_open_question_needs_another_check_soon() -> None:
    history = ReloadHistory(PodReload("a")).answered(GOOD)
    assert not history.undecided
    assert history.answered(failing(1)).undecided
    assert history.missed("a").undecided
    gone = history.missed("a").missed("b").missed("c").missed("d")
    assert (gone.undecided, gone.result) == (False, PodReload("a", Outcome.UNREACHABLE, "d"))
