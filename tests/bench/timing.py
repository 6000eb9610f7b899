"""Stopwatches and profiles for the benchmarks that run on a cluster with a node."""

import statistics
import sys
import threading
import time
from contextlib import contextmanager

from deploy.install.cluster import pod_is_ready
from deploy.install.waiting import State, run_check
from tests.e2e.bucket import Bucket

POLL_SECONDS = 0.1
PROFILE_SECONDS = 0.25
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
def profiled(title, describe):
    """Print the result of `describe` with the time since the start of the block, whenever it changes."""
    began = time.monotonic()
    done = threading.Event()

    def show(*words):
        print(f"{time.monotonic() - began:6.1f} s", *words, file=sys.stderr)

    def follow():
        shown = None
        while not done.wait(PROFILE_SECONDS):
            if (state := describe()) != shown:
                show(*(shown := state))

    show(title)
    follower = threading.Thread(target=follow)
    follower.start()
    try:
        yield
    finally:
        done.set()
        show("end of", title)
        follower.join()


def pod_activities(pods):
    """Say what each pod that has not ended is doing."""
    return [
        f"{pod['metadata']['name']}={_activity(pod)}"
        for pod in pods
        if pod["status"]["phase"] not in ("Succeeded", "Failed")
    ]


def _activity(pod):
    if "deletionTimestamp" in pod["metadata"]:
        return "terminating"
    statuses = (*pod["status"].get("initContainerStatuses", ()), *pod["status"].get("containerStatuses", ()))
    current = next((one for one in statuses if "terminated" not in one["state"] and not one["ready"]), None)
    if current is not None:
        return f"{current['name']}:{next(iter(current['state']))}"
    if not statuses:
        return "pending"
    return "ready" if pod_is_ready(pod) else "unready"


def remote(bucket, key):
    """Return rclone's name for an object or a folder."""
    access, secret = bucket.keys
    options = f"endpoint='{bucket.endpoint}',access_key_id={access},secret_access_key={secret}"
    return f":s3,provider=Other,{options}:{bucket.name}/{key}"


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
