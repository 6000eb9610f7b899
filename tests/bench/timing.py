"""Stopwatches for the benchmarks that run on a cluster with a node."""

import statistics
import time
from contextlib import contextmanager

from deploy.install.waiting import State, run_check
from tests.e2e.bucket import Bucket

POLL_SECONDS = 0.1
TIMEOUT_SECONDS = 1200


def timed(work):
    began = time.monotonic()
    work()
    return time.monotonic() - began


def medians(rounds, **works):
    """Time each work in turn, after a round that fills the caches."""
    times = [{name: timed(work) for name, work in works.items()} for _ in range(rounds + 1)][1:]
    return {name: statistics.median(one[name] for one in times) for name in works}


def until(holds, what):
    """Poll more often than a test does. An error of the network counts as not yet."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not (state := run_check(lambda: State(bool(holds()), "it does not hold"))).ready:
        if time.monotonic() > deadline:
            raise RuntimeError(f"Timed out waiting for {what}: {state.text}")
        time.sleep(POLL_SECONDS)


@contextmanager
def own_bucket(cluster, namespace):
    """Provide a bucket with the name of the namespace, which gets the Secrets for it."""
    bucket = Bucket(cluster, namespace)
    bucket.create()
    try:
        bucket.give_access(cluster, namespace)
        yield bucket
    finally:
        bucket.remove()
