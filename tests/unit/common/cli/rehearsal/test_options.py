"""The flags of `triad rehearse`."""

import pytest
import yaml

from common.cli.errors import CommandError
from common.cli.rehearsal.options import flag_options

CONTAINER = {"name": "queries", "image": "example.invalid/check", "args": ["all"], "workingDir": "/tests"}


def job(*containers, **spec):
    template = {"spec": {"restartPolicy": "OnFailure", "containers": list(containers)}}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "a"}, "spec": {"template": template, **spec}}


def read(tmp_path, *manifests):
    (tmp_path / "check.yaml").write_text(yaml.safe_dump_all(manifests))
    return flag_options(None, str(tmp_path / "check.yaml"), None)["check"]


def test_job_becomes_a_check_and_its_other_settings_are_reported(tmp_path, capsys):
    assert read(tmp_path, job(CONTAINER, completions=3)) == {
        "image": "example.invalid/check",
        "args": ["all"],
        "podTemplate": {"spec": {"containers": [{"name": "check", "workingDir": "/tests"}]}},
    }
    assert "Ignoring spec.completions" in capsys.readouterr().err


@pytest.mark.parametrize(
    "manifests",
    [[], [job(CONTAINER)] * 2, [job()], [job(CONTAINER, CONTAINER)], [job({})], [job(CONTAINER) | {"kind": "Pod"}]],
)
def test_anything_but_one_job_with_one_container_is_refused(tmp_path, manifests):
    with pytest.raises(CommandError, match="--check"):
        read(tmp_path, *manifests)


@pytest.mark.parametrize("seconds", [0, 29, 168 * 3600 + 1])
def test_deadline_out_of_range_is_refused(seconds):
    with pytest.raises(CommandError, match="from 30s to 168h"):
        flag_options(None, None, seconds)
