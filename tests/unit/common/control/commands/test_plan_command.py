import contextlib
import io
import json
import signal
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from common.control.commands.cli import main
from tests.toy.operator import OPERATOR

BOX = {"apiVersion": "toy.triad.dev/v1", "kind": "Box", "metadata": {"name": "b"}, "spec": {"size": 2}}


@pytest.fixture
def planned(tmp_path: Path, capsys: pytest.CaptureFixture[str]):
    def run(*documents: object, output: str = "json") -> tuple[int, str, str]:
        file = tmp_path / "world.yaml"
        file.write_text(documents[0] if isinstance(documents[0], str) else yaml.safe_dump_all(documents))
        code = main(OPERATOR, ["plan", "-f", str(file), "-o", output])
        out, err = capsys.readouterr()
        return code, out, err

    return run


def box(**spec: object) -> dict[str, object]:
    return {**BOX, "spec": spec}


def test_a_new_resource_prints_its_objects_status_and_reasons(planned):
    code, out, err = planned(BOX)
    plan = json.loads(out)
    assert (code, err) == (0, "")
    [step] = plan["steps"]
    assert step["action"] == "apply"
    assert step["object"]["data"] == {"size": "2", "label": ""}
    assert step["object"]["metadata"]["namespace"] == "default"
    assert step["why"]
    assert plan["status"]["size"] == 0
    assert plan["reasons"] == ["Empty: Box b is being filled"]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_windows_encodings_and_line_endings_are_accepted(encoding, tmp_path, capsys):
    file = tmp_path / "world.yaml"
    file.write_bytes(yaml.safe_dump(box(label="Küche"), allow_unicode=True).replace("\n", "\r\n").encode(encoding))
    assert main(OPERATOR, ["plan", "-f", str(file), "-o", "json"]) == 0
    assert "Küche" in json.loads(capsys.readouterr().out)["steps"][0]["object"]["data"]["label"]


def test_yaml_output_is_escaped_where_stdout_is_not_unicode(planned):
    with contextlib.redirect_stdout(io.TextIOWrapper(io.BytesIO(), "ascii")) as stdout:
        assert planned(box(label="Küche"), output="yaml")[0] == 0
    assert yaml.safe_load(stdout.buffer.getvalue())["steps"][0]["object"]["data"]["label"] == "Küche"


def test_yaml_and_json_output_are_equivalent(planned):
    _, as_json, _ = planned(BOX)
    _, as_yaml, _ = planned(BOX, output="yaml")
    plan = json.loads(as_json)
    other = yaml.safe_load(as_yaml)
    for p in (plan, other):
        for condition in p["status"]["conditions"]:
            condition.pop("lastTransitionTime")
    assert plan == other


def test_an_up_to_date_object_needs_no_step(planned):
    _, out, _ = planned(BOX)
    code, again, _ = planned(BOX, json.loads(out)["steps"][0]["object"])
    plan = json.loads(again)
    assert code == 0
    assert plan["steps"] == []
    assert plan["status"]["size"] == 2


def test_calls_are_printed_with_their_arguments(planned):
    _, out, _ = planned(box(size=3, ring=True))
    assert json.loads(out)["steps"][1] == {
        "action": "call", "object": {"call": "Ring", "times": 3}, "why": "the bell is to ring",
    }  # fmt: skip


@pytest.mark.parametrize(
    ("document", "expected"),
    [
        (box(size=0), "spec.size"),
        (box(size="many"), "spec.size"),
        (box(label="x" * 301), "spec.label"),
        (box(label="fragile"), "Fragile"),
        ({"kind": "Box"}, "NothingToPlan"),
        ("- just\n- a list", "NothingToPlan"),
        ("a: [", "Invalid YAML"),
        ("{{ not a template }}", "render it first"),
        ({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}}, "NothingToPlan"),
        ({**BOX, "metadata": {"name": "b", "labels": 7}}, "metadata.labels"),
    ],
)
def test_an_error_is_one_line_on_stderr_and_exit_code_1(planned, document, expected):
    code, out, err = planned(document)
    assert code == 1
    assert out == "" or json.loads(out)["steps"] == []
    assert err.count("\n") == 1
    assert expected in err


def test_what_the_operator_overlooks_is_a_warning_that_changes_neither_stdout_nor_the_exit_code(planned, tmp_path):
    clean = yaml.safe_dump(box(size=2))
    code, out, err = planned(f'{clean}  size: 2\n  lable: a\n  "\\e[2J[bold]": 1\n---\nkind: Kustomization\n')
    assert (code, json.loads(out)["steps"]) == (0, json.loads(planned(clean)[1])["steps"])
    assert err.replace(f"box-operator: Warning: {tmp_path}/world.yaml:", "").splitlines() == [
        "7: spec.size: Duplicate key, which replaces the one on line 6. Remove one of them",
        "8: spec.lable: Unknown field. Did you mean label?",
        "9: spec['\\x1b[2J[bold]']: Unknown field",
    ]


def test_every_rejected_resource_is_reported_with_its_file_and_line(tmp_path, capsys):
    (tmp_path / "more").mkdir()
    (tmp_path / "a.yaml").write_text(yaml.safe_dump(box(size=0)))
    (tmp_path / "more/b.yaml").write_text(yaml.safe_dump({**box(label=True), "metadata": {"name": "c"}}))
    assert main(OPERATOR, ["plan", "-R", "-f", str(tmp_path)]) == 1
    first, second = capsys.readouterr().err.splitlines()
    assert first.startswith(f"box-operator: InvalidSpec: default/b: {tmp_path}/a.yaml:6: spec.size: Expected an int")
    assert second.startswith(f"box-operator: InvalidSpec: default/c: {tmp_path}/more/b.yaml:6: spec.label: Expected")


def test_a_missing_file_is_named_in_the_error(capsys):
    assert main(OPERATOR, ["plan", "-f", "/nowhere/at/all.yaml"]) == 1
    assert "/nowhere/at/all.yaml" in capsys.readouterr().err


def test_the_newer_of_two_resources_with_the_same_name_is_rejected(planned):
    old = {**BOX, "metadata": {"name": "b", "creationTimestamp": "2020-01-01T00:00:00Z"}}
    young = {**BOX, "apiVersion": "old.toy.triad.dev/v1", "metadata": {"name": "b"}}
    code, out, err = planned(young, old)
    assert code == 1
    assert "NameTaken" in err
    assert "Box.toy.triad.dev default/b is older" in err
    assert len(json.loads(out)["steps"]) == 1


def test_crds_of_another_project_can_be_skipped(capsys: pytest.CaptureFixture[str]) -> None:
    assert (
        main(OPERATOR, ["crds", "--skip", "customresourcedefinition.apiextensions.k8s.io/boxes.old.toy.triad.dev"]) == 0
    )
    assert [crd["metadata"]["name"] for crd in yaml.safe_load_all(capsys.readouterr().out)] == ["boxes.toy.triad.dev"]


def test_a_closed_stdout_exits_without_an_error_message() -> None:
    """For example, `crds | head`."""
    command = [sys.executable, "-m", "etcd_operator", "crds"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
        assert process.stdout is not None and process.stderr is not None
        process.stdout.read(1)
        process.stdout.close()
        assert process.stderr.read() == b""
    assert process.returncode == 128 + signal.SIGPIPE


def test_a_rejection_is_placed_at_its_field_although_the_message_names_none(planned):
    code, _, err = planned(box(label="fragile"))
    assert code == 1
    assert "world.yaml:6: spec.label: a fragile box is not filled" in err
