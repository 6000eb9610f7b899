"""Check with amtool that Alertmanager accepts the configuration generated from any AlertmanagerConfigs."""

from __future__ import annotations

import subprocess
from pathlib import Path
from typing import Any

import pytest
from hypothesis import event, given
from hypothesis import strategies as st

from deploy.local.builds import BUILDS, build_all
from tests.integration.prom import alertmanagers
from tests.integration.prom.test_promtool import folder, slow  # noqa: F401 - a fixture
from tests.support.prom.alertmanager import cluster, config_text
from tests.support.prom.observations import alertmanager_config

pytestmark = pytest.mark.timeout(1500)  # without a cache, amtool is built first


@pytest.fixture(scope="session")
def amtool() -> str:
    build = BUILDS["alertmanager"]
    build_all([build])
    return str(build.output / "amtool")


def check(amtool: str, folder: Path, text: str) -> None:  # noqa: F811
    file = folder / "alertmanager.yaml"
    file.write_text(text, encoding="utf-8")
    done = subprocess.run([amtool, "check-config", file], capture_output=True, text=True)
    assert done.returncode == 0, f"{done.stdout}{done.stderr}\n{text}"


@slow
@given(st.lists(alertmanagers.specs(), min_size=1, max_size=4))
def test_any_alertmanager_configs(amtool: str, folder: Path, specs: list[dict[str, Any]]) -> None:  # noqa: F811
    made = cluster(*(alertmanager_config(f"team{i}", spec) for i, spec in enumerate(specs)))
    made.secret("s", **alertmanagers.SECRETS)
    plan = made.plan("a", kind="Alertmanager")
    assert not plan.refused
    complete = next(c for c in plan.conditions if c.type == "ConfigurationComplete")
    for reason in complete.message.split("; ") if complete.status == "False" else ["taken"]:
        event(reason.partition("AlertmanagerConfig")[2][15:70] or reason[:20])
    check(amtool, folder, config_text(plan))
