"""Our route matching agrees with `amtool config routes test` on random routes and alerts."""

import subprocess
from pathlib import Path
from random import Random

import pytest
import yaml

from deploy.local.releases import binaries
from prom_operator.diagnosis.routes.configuration import read_configuration
from tests.support.prom.routes import CONTEXT, ODD_VALUES, VALUES, quoted, random_configuration, random_labels
from tests.support.versions import ALERTMANAGER_VERSION

pytestmark = pytest.mark.timeout(1500)  # without a cache, amtool is built first

CONFIGURATIONS = 60
ALERTS_EACH = 4
TREES_EACH = 8


def wide_configuration(random: Random, values: tuple[str, ...]) -> str:
    """Put several trees side by side, because each run of amtool answers for only one alert."""
    trees = [random_configuration(random, values) for _ in range(TREES_EACH)]
    receivers = max((tree["receivers"] for tree in trees), key=len)
    routes = [{**tree["route"], "continue": True} for tree in trees]
    return yaml.safe_dump({"route": {"receiver": "root", "routes": routes}, "receivers": receivers})


def test_receivers_are_those_of_amtool(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    random = Random(1)
    values = (*VALUES, *ODD_VALUES)
    file = tmp_path / "alertmanager.yaml"
    amtool = binaries("alertmanager", ALERTMANAGER_VERSION) / "amtool"
    answers = set()
    for _ in range(CONFIGURATIONS):
        text = wide_configuration(random, values)
        file.write_text(text, encoding="utf-8")
        root = read_configuration(text, CONTEXT).route
        for labels in (random_labels(random, values) for _ in range(ALERTS_EACH)):
            pairs = [f"{name}={quoted(value)}" for name, value in {**labels, "alertname": "Test"}.items()]
            done = subprocess.run(
                [amtool, "config", "routes", "test", f"--config.file={file}", *pairs], capture_output=True, text=True
            )
            assert done.returncode == 0, done.stderr
            answer = done.stdout.splitlines()[-1]  # after the warnings about the classic syntax
            assert ",".join(route.receiver for route in root.destinations(labels)) == answer, labels
            answers.add(answer)
    assert len(answers) > CONFIGURATIONS * ALERTS_EACH * 0.8, "the alerts should take many different ways"
