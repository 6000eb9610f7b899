"""The `why` command explains a live resource without the operator and without writing anything."""

from __future__ import annotations

import json
import subprocess
import sys
from typing import Any

from tests.integration.control.conftest import ROOT, Boxes
from tests.support.waiting import eventually


def why(kubeconfig: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "tests.toy", "why", "--kubeconfig", kubeconfig, *arguments]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=60)


def test_why_prints_the_current_state_and_the_next_step(
    kubeconfig: str, boxes: Boxes, start: Any, namespace: str
) -> None:
    process = start()  # registers the CRD
    boxes.create("a", size=2)
    eventually(lambda: boxes.contents("a") is not None and boxes.condition("a", "Available").get("status") == "True")
    at_rest = why(kubeconfig, "-n", namespace, "a")
    assert at_rest.returncode == 0, at_rest.stderr
    assert at_rest.stdout.splitlines() == [
        f"Box {namespace}/a",
        "  Status:  Available=True, Full",
        "  Next:    Nothing to do",
    ]
    assert process.stop() == 0
    boxes.create("b", size=1)
    blocked = why(kubeconfig, "-n", namespace, "-o", "json", "b")
    found = json.loads(blocked.stdout)
    assert found["reasons"] == ["Empty: Box b is being filled"]
    assert [step["action"] for step in found["steps"]] == ["apply"]
    assert boxes.contents("b") is None, "why must not write anything"


def test_missing_resource_is_reported_in_one_line(kubeconfig: str, boxes: Boxes, start: Any, namespace: str) -> None:
    start()
    missing = why(kubeconfig, "-n", namespace, "nobody")
    assert (missing.returncode, missing.stdout.strip()) == (1, "")
    assert missing.stderr == f"box-operator: NotFound: Cannot find nobody in namespace {namespace}\n"
