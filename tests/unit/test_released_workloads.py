"""Today's operators leave the workloads that each release created unchanged.

A failure means that upgrading the operator would restart pods. Make the change opt-in, or limit it to new workloads and
to the next rollout. Leave the baseline (tests/upgrade/baseline.py) as it is.
"""

import json
from types import SimpleNamespace

import pytest
import yaml

from common.control.commands.cli import main
from common.kube.objects import ObjectMeta
from common.testing.kubernetes.documents import at, merged
from es_operator.keystore.objects import secure_settings_entries
from tests.upgrade.baseline import (
    ANNOTATION_PREFIX,
    PODS,
    RELEASED_IMAGE,
    load_operator,
    read_cases,
    read_lines,
    workloads,
)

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


def with_consent(manifest):
    """Only a new cluster needs it. The plans for the running one are made without."""
    if at(manifest, "spec", "service", "type") != "LoadBalancer":
        return manifest
    return merged(manifest, {"metadata": {"annotations": {"triad.dev/accept-risks": "OpenService"}}})


def existing_workloads(plan, released):
    """The released workloads as live objects. The baseline has no labels or owners, so those come from `plan`."""
    for manifest in (step["object"] for step in plan["steps"] if step["action"] == "apply"):
        metadata = manifest["metadata"]
        old = released.get(f"{manifest['kind']}/{metadata['name']}", {})
        if "spec" in old:
            others = {k: v for k, v in metadata["annotations"].items() if not k.startswith(ANNOTATION_PREFIX)}
            yield {
                **manifest,
                "metadata": {**metadata, "annotations": others | old["annotations"]},
                "spec": old["spec"],
            }


@pytest.mark.parametrize(("path", "case", "manifests"), CASES)
def test_an_upgrade_leaves_the_workloads_unchanged(path, case, manifests, tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("TRIAD_IMAGE", NEW_IMAGE)
    operator = load_operator(path.stem)

    def plan(objects):
        (tmp_path / "input").write_text(yaml.safe_dump_all(objects))
        assert main(operator, ["plan", "-f", str(tmp_path / "input"), "-o", "json"]) == 0
        return json.loads(capsys.readouterr().out)

    released = {key: value for name, key, value in read_lines(path.with_suffix(".jsonl")) if name == case}
    fresh = plan(map(with_consent, manifests))
    upgraded = plan([*manifests, *existing_workloads(fresh, released)])
    assert not [step for step in upgraded["steps"] if step["action"] == "delete"]
    today = workloads(upgraded)

    # The next reconcile finds the annotations that the first one added, and must not change its mind.
    assert workloads(plan([*manifests, *existing_workloads(fresh, today)])) == today

    # Some Jobs run only before the first workload exists.
    today = {key: value for key, value in workloads(fresh).items() if "job" in value} | today
    assert released and released.keys() <= today.keys()
    for key, old in released.items():
        new = today[key]
        if "job" in old:
            # The baseline is of a new cluster, whose CronJobs may be suspended until it starts.
            if old["job"].get("suspend"):
                del old["job"]["suspend"]
            assert extends(new, old), key
        elif "spec" in old:
            assert new["spec"] == old["spec"], key
            assert new["annotations"].items() >= old["annotations"].items(), key
        else:
            assert new == old, key


def test_the_digest_of_secure_settings_is_the_released_one():
    """It goes into the pod template, but `plan` does not compute it."""
    secret = SimpleNamespace(metadata=ObjectMeta(name="settings"), data={"b": b"2", "a": b"1"})
    assert secure_settings_entries([secret], "seed")[1].digest == "26cf9bada050a759"
