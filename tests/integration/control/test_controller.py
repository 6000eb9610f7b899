"""The controller against a real API server, tested through a toy operator process."""

from __future__ import annotations

import subprocess
import sys
import time
from functools import partial
from typing import Any

from prometheus_client.samples import Sample

from common.limits.metrics import parse_samples
from tests.integration.control.conftest import ROOT, Boxes
from tests.support.waiting import eventually


def writes(api: Any) -> list[Sample]:
    """Return the API server's write request counts for the types that the toy operator writes.

    Deletions and rejected writes are excluded, because the namespaces of earlier tests are still being deleted.
    """
    page = api.rest_client.pool_manager.request("GET", f"{api.configuration.host}/metrics").data
    return [
        sample
        for sample in parse_samples(page, ["apiserver_request_total"], limit=None)
        if sample.labels["code"].startswith("2")
        and sample.labels["verb"] in ("POST", "PUT", "PATCH", "APPLY")
        and sample.labels["resource"] in ("boxes", "configmaps", "events")
    ]


def filled(boxes: Boxes, name: str, size: int) -> bool:
    contents = boxes.contents(name)
    return contents is not None and contents.data["size"] == str(size)


def is_available(boxes: Boxes, name: str) -> bool:
    return bool(boxes.condition(name, "Available").get("status") == "True")


def test_create_edit_drift_and_delete(boxes, start):
    start()
    boxes.create("a", size=2)
    eventually(lambda: filled(boxes, "a", 2))
    boxes.edit("a", size=3)
    eventually(lambda: filled(boxes, "a", 3))
    boxes.empty_out("a", size="0", foreign="kept")
    eventually(lambda: filled(boxes, "a", 3))
    assert boxes.contents("a").data["foreign"] == "kept"
    status = eventually(lambda: boxes.condition("a", "Available").get("status") == "True" and boxes.read("a")["status"])
    assert status["size"] == 3
    assert boxes.condition("a", "Accepted")["status"] == "True"
    assert "finalizers" not in boxes.read("a")["metadata"]
    boxes.delete("a")
    eventually(lambda: boxes.contents("a") is None, seconds=90)  # the garbage collector finds new types every 30 s


def test_second_reconcile_and_restart_write_nothing(api, boxes, start):
    first = start()
    for name in "abcde":
        boxes.create(name, size=1)
    for name in "abcde":
        eventually(partial(is_available, boxes, name))
    time.sleep(1.5)
    before = writes(api)
    time.sleep(3)
    assert writes(api) == before
    assert first.stop() == 0
    start()
    time.sleep(2)
    assert writes(api) == before


def test_actions_are_reported_as_events(boxes, start):
    start()
    boxes.create("told", size=1)
    [event] = eventually(lambda: [e for e in boxes.events("told") if e.reason == "Applied"])
    assert event.note == "the box is to hold what its spec says: ConfigMap/told-contents"
    boxes.edit("told", label="fragile")
    [refusal] = eventually(lambda: [e for e in boxes.events("told") if e.type == "Warning"])
    assert (refusal.reason, refusal.action) == ("Fragile", "Accepted")
    eventually(lambda: boxes.condition("told", "Accepted")["status"] == "False")  # events do not wait for the status
    assert boxes.condition("told", "Available")["status"] == "True"
    assert boxes.contents("told").data == {"size": "1", "label": ""}


def test_newer_resource_with_the_same_name_waits_until_the_older_is_deleted(boxes, start):
    start()
    boxes.create("twin", size=4)
    eventually(lambda: filled(boxes, "twin", 4))
    time.sleep(1.1)  # creationTimestamp has whole seconds
    boxes.create("twin", group="old.toy.triad.dev", size=7)
    eventually(lambda: boxes.condition("twin", "Accepted", "old.toy.triad.dev").get("reason") == "NameTaken")
    assert filled(boxes, "twin", 4)
    boxes.delete("twin")
    eventually(lambda: filled(boxes, "twin", 7))


def test_change_made_while_the_operator_was_down_is_reconciled(boxes, start):
    first = start()
    boxes.create("a", size=2)
    eventually(lambda: filled(boxes, "a", 2))
    first.kill()
    boxes.edit("a", size=5)
    boxes.create("b", size=6)
    start()
    eventually(lambda: filled(boxes, "a", 5) and filled(boxes, "b", 6))


def test_only_one_of_two_replicas_acts_and_the_other_takes_over(boxes, start):
    first = start("--leader-elect")
    eventually(lambda: "Became the leader" in first.log.read_text())
    second = start("--leader-elect")
    boxes.create("a", size=2)
    eventually(lambda: filled(boxes, "a", 2))
    assert "Became the leader" not in second.log.read_text()
    assert first.stop() == 0
    eventually(lambda: "Became the leader" in second.log.read_text())
    boxes.edit("a", size=3)
    eventually(lambda: filled(boxes, "a", 3))


def test_no_change_is_lost_during_an_api_server_outage(boxes, start, relay, tmp_path):
    operator = start(through=relay.kubeconfig(tmp_path / "kubeconfig"))
    boxes.create("kept", size=1)
    boxes.create("gone", size=1)
    eventually(lambda: filled(boxes, "kept", 1) and filled(boxes, "gone", 1))
    relay.disconnect()
    boxes.edit("kept", size=2)
    boxes.delete("gone")
    boxes.create("new", size=3)
    time.sleep(3)
    assert boxes.contents("new") is None
    relay.reconnect()
    eventually(lambda: filled(boxes, "kept", 2) and filled(boxes, "new", 3), operator.log.read_text, seconds=60)
    assert operator.process.poll() is None


def test_unreachable_api_server_is_reported_in_one_line(tmp_path, relay):
    relay.close()
    command = [sys.executable, "-m", "tests.toy", "run", "--kubeconfig", relay.kubeconfig(tmp_path / "kubeconfig")]
    ended = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=60, check=False)
    assert ended.returncode == 1
    [line] = [line for line in ended.stderr.splitlines() if "Cannot start" in line]
    assert "Traceback" not in ended.stderr
    assert "127.0.0.1" in line
