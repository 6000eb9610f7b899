"""How long a request is retried, on a simulated clock."""

import signal

import pytest

from common.storage.failure import Failure, Unavailable
from common.storage.runtime.termination import ignore_sigterm
from common.storage.transfer import retry
from common.storage.transfer.retry import Retrier


class Clock:
    now = 0.0

    def monotonic(self):
        return self.now

    def sleep(self, seconds):
        self.now += seconds + 1e-6

    def seconds_until_failure(self, retrier, *, connected=True):
        def request():
            raise Unavailable("EndpointUnreachable", "Down", connected=connected)

        began = self.now
        with pytest.raises(Failure):
            retrier.call(request)
        return round(self.now - began)


@pytest.fixture
def clock(monkeypatch):
    monkeypatch.delenv(retry.RETRY_VARIABLE)
    monkeypatch.setattr(retry, "time", Clock())
    return retry.time


@pytest.mark.parametrize(
    ("limit", "seconds"), [(None, 300), (retry.INTERACTIVE_SECONDS, 10), (retry.PROMPT_SECONDS, 1)]
)
def test_the_caller_can_lower_the_limit(clock, limit, seconds):
    assert clock.seconds_until_failure(Retrier(limit)) == seconds


@pytest.mark.parametrize(("value", "seconds"), [("900", 900), ("0", 0), ("10m", 300), ("-1", 300)])
def test_the_user_can_set_the_limit(clock, monkeypatch, value, seconds):
    monkeypatch.setenv(retry.RETRY_VARIABLE, value)
    assert clock.seconds_until_failure(Retrier()) == seconds
    assert clock.seconds_until_failure(Retrier(retry.PROMPT_SECONDS)) <= 1


def test_an_endpoint_is_reported_soon_unless_it_has_worked(clock):
    retrier = Retrier()
    assert clock.seconds_until_failure(retrier, connected=False) == 65
    retrier.call(lambda: None)
    assert clock.seconds_until_failure(retrier, connected=False) == 300


def test_an_outage_of_a_minute_may_begin_before_the_first_request(clock):
    def request():
        if clock.now < 60:
            raise Unavailable("EndpointUnreachable", "Connection refused", connected=False)
        return "answer"

    assert Retrier().call(request) == "answer"
    assert clock.seconds_until_failure(Retrier(retry.INTERACTIVE_SECONDS), connected=False) == 10


def test_later_requests_do_not_each_wait_for_the_same_outage(clock):
    retrier = Retrier()
    assert [clock.seconds_until_failure(retrier) for _ in range(2)] == [300, 0]


def test_sigterm_ends_the_retries_of_a_thread_that_it_does_not_interrupt(clock):
    def terminate_later():
        if clock.now >= 20:
            signal.raise_signal(signal.SIGTERM)

    with ignore_sigterm(), retry.while_waiting(terminate_later):
        assert clock.seconds_until_failure(Retrier()) == 20
