"""For the same resources, today's operators build the workloads that each release built.

A failure means that upgrading the operator would restart pods. Make the change opt-in through a new field, and leave
the baseline (tests/upgrade/baseline.py) as it is.
"""

import importlib
import json
from types import SimpleNamespace

import pytest
import yaml

from common.control.cli import main
from common.kube.objects import Meta
from es_operator.keystore.secure_settings import secure_settings
from tests.upgrade.baseline import PODS, RELEASED_IMAGE, read_cases, read_lines, workloads

NEW_IMAGE = "localhost/triad:upgraded"
CASES = [
    pytest.param(path, case, manifests, id=f"{path.parent.name}/{path.stem}/{case}")
    for path in sorted(PODS.glob("*/*.yaml"))
    for case, manifests in read_cases(path).items()
]


def extends(new, old):
    """Jobs restart no application, so they may gain fields and list items and change their resources."""
    if isinstance(old, dict):
        return isinstance(new, dict) and all(extends(new.get(key), old[key]) for key in old.keys() - {"resources"})
    if isinstance(old, list):
        remaining = iter(new or ())
        return all(any(extends(candidate, item) for candidate in remaining) for item in old)
    return new == (NEW_IMAGE if old == RELEASED_IMAGE else old)


@pytest.mark.parametrize(("path", "case", "manifests"), CASES)
def test_an_upgrade_leaves_the_workloads_unchanged(path, case, manifests, tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("TRIAD_IMAGE", NEW_IMAGE)
    (tmp_path / "input").write_text(yaml.safe_dump_all(manifests))
    operator = importlib.import_module(f"{path.stem}.operator").OPERATOR
    assert main(operator, ["plan", "-f", str(tmp_path / "input"), "-o", "json"]) == 0
    today = workloads(json.loads(capsys.readouterr().out))
    released = {key: value for name, key, value in read_lines(path.with_suffix(".jsonl")) if name == case}
    assert released and released.keys() <= today.keys()
    for key, old in released.items():
        new = today[key]
        if "job" in old:
            assert extends(new, old), key
        elif "spec" in old:
            assert new["spec"] == old["spec"], key
            assert new["annotations"].items() >= old["annotations"].items(), key
        else:
            assert new == old, key


def test_the_digest_of_secure_settings_is_that_of_0_1_0():
    """It goes into the pod template, but `plan` does not compute it."""
    secret = SimpleNamespace(metadata=Meta(name="settings"), data={"b": b"2", "a": b"1"})
    assert secure_settings([secret], "seed")[1].digest == "26cf9bada050a759"
