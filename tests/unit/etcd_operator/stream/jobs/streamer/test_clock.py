"""The bounds of a revision's time."""

from etcd_operator.stream.jobs.streamer.clock import MAX_READINGS, RevisionClock


def test_a_revision_lies_between_the_last_read_without_it_and_the_first_with_it() -> None:
    clock = RevisionClock()
    for revision, sent in ((10, 1.0), (10, 2.0), (20, 3.0), (20, 4.0)):
        clock.record(revision, sent, sent + 0.5)
    assert [clock.bounds(revision, 9.0) for revision in (10, 11, 20, 21)] == [(0, 1.5), (2, 3.5), (2, 3.5), (4, 9)]
    clock.forget_before(15)
    assert clock.bounds(15, 3.2) == (2, 3.2)


def test_bounds_get_wider_but_stay_true_in_a_long_outage() -> None:
    clock = RevisionClock()
    for second in range(1, 2 * MAX_READINGS):
        clock.record(second, second, second)
    assert clock.bounds(100, 1e9) == (99, 100)
    assert clock.bounds(MAX_READINGS + 5, 1e9) == (MAX_READINGS - 1, 2 * MAX_READINGS - 1)
