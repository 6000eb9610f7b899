"""A stage passes only if all of it ran and passed. These tests run real commands and a real pytest."""

import os
import re
import shlex
import subprocess
import sys

import pytest

from deploy.local import packaged
from deploy.local.builds import BUILDS
from deploy.local.settings import TREE
from tests.stages.catalog import CI, COMPILED_TESTS, GATE, RELEASE
from tests.stages.runner import SHOWN_PROBLEMS, Result, Stage, run

PYTEST = f"{shlex.quote(sys.executable)} -m pytest -q -p tests.conftest"
ENVIRONMENT = {"PATH": os.environ["PATH"], "PYTHONPATH": str(TREE), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}


@pytest.fixture
def run_tests(tmp_path):
    def run_tests(source="def test_b(): pass", command=PYTEST, **options):
        (tmp_path / "pytest.ini").touch()
        (tmp_path / "test_a.py").write_text("def test_a(): pass")
        (tmp_path / "test_b.py").write_text(f"import os, pytest\n{source}")
        return run(Stage("stage", command, (".",), **options), tmp_path, ENVIRONMENT)

    return run_tests


@pytest.mark.parametrize("command", [f"{PYTEST} -p xdist.plugin -n 1", f"{PYTEST} -k test_a && {PYTEST} -k test_b"])
def test_stage_passes_when_every_test_passed(run_tests, command):
    result = run_tests(command=command)
    assert (result.problems, result.tests_passed) == ([], 2)


@pytest.mark.parametrize(
    ("source", "problem"),
    [
        ("def test_b(): assert False, 'two\\nlines'", "failed: test_b.py::test_b AssertionError: two lines"),
        ("def test_b(): pytest.skip('no time')", "skipped: test_b.py::test_b"),
        ("pytest.importorskip('not_installed')", "skipped: test_b.py"),
        ("import not_installed", "failed: test_b.py"),
        ("def test_b(): os._exit(0)", "did not finish: test_b.py::test_b"),
    ],
)
def test_stage_fails_when_a_test_did_not_pass_despite_exit_code_0(run_tests, source, problem):
    assert run_tests(source, f"{PYTEST} || true").problems[0].startswith(problem)


@pytest.mark.parametrize(
    ("command", "missing"),
    [
        ("true", ["test_a.py", "test_b.py"]),
        (f"{PYTEST} test_a.py", ["test_b.py"]),
        (f"{PYTEST} -p xdist.plugin -n 1 -k test_a", ["test_b.py::test_b"]),
    ],
)
def test_stage_fails_when_tests_did_not_run(run_tests, command, missing):
    assert run_tests(command=command).problems == [f"did not run: {name}" for name in missing]


COMPILED_TEST = "def test_b(): pass\n@pytest.mark.compiled\ndef test_c(): assert False"


@pytest.mark.parametrize("workers", ["", "-p xdist.plugin -n 1"])
@pytest.mark.parametrize(
    ("may_defer", "problems"), [(("test_b.py",), []), (("test_a.py",), ["deferred: test_b.py::test_c"])]
)
def test_compiled_test_is_deferred_only_in_a_file_that_another_stage_runs(run_tests, workers, may_defer, problems):
    result = run_tests(COMPILED_TEST, f"DECLARED_PROGRAMS= {PYTEST} {workers}", may_defer=may_defer)
    assert (result.problems, result.tests_passed) == (problems, 2)


def test_compiled_test_runs_unless_programs_are_declared(run_tests):
    assert run_tests(COMPILED_TEST).problems[1].startswith("failed: test_b.py::test_c")


def test_unmarked_test_cannot_be_deselected_in_a_file_that_may_defer(run_tests):
    result = run_tests(COMPILED_TEST, f"DECLARED_PROGRAMS= {PYTEST} -k test_a", may_defer=("test_b.py",))
    assert result.problems == ["did not run: test_b.py::test_b"]


RARE_TEST = "def test_b(): pass\n@pytest.mark.rare\ndef test_c(): pass"


@pytest.mark.parametrize(
    ("selection", "passed", "missing"),
    [
        ("-m rare", 1, []),
        ("-m 'not rare'", 2, []),
        ("-m rare -k test_a", 0, ["test_b.py::test_c"]),
        ("-m 'not rare' -k test_a", 1, ["test_b.py::test_b"]),
    ],
)
def test_stage_must_run_its_whole_share_of_the_rare_and_the_other_tests(run_tests, selection, passed, missing):
    result = run_tests(RARE_TEST, f"{PYTEST} {selection} || true")
    assert (result.tests_passed, result.problems) == (passed, [f"did not run: {name}" for name in missing])


def test_ci_and_the_gate_run_both_shares_of_the_same_tests():
    usual, rare = (stage for stage in (*CI, *RELEASE) if stage.name in ("test", "rare"))
    assert usual in CI and rare.name in GATE
    assert usual.tests == rare.tests
    for stage, selection in ((usual, '-m "not rare"'), (rare, "-m rare")):
        planned = subprocess.check_output([*stage.command.split(), "--dry-run"], cwd=TREE, text=True)
        assert f"{selection} {' '.join(stage.tests)}" in planned


def test_debians_build_is_refused_in_a_file_that_the_gate_does_not_repeat(run_tests):
    source = f"import subprocess\ndef test_b(): subprocess.run(['true', '{packaged.ETCD.name}/server'])"
    assert "Add it to COMPILED_TESTS" in run_tests(source, f"DECLARED_PROGRAMS= {PYTEST}").problems[1]


def test_passing_retry_does_not_clear_a_failure(run_tests):
    (problem,) = run_tests("def test_b(): assert os.getenv('RETRY')", f"{PYTEST} || RETRY=1 {PYTEST}").problems
    assert problem.startswith("failed: test_b.py::test_b")


def test_record_of_an_earlier_run_is_no_evidence(run_tests):
    assert run_tests().problems == []
    assert run_tests(command="true").problems


@pytest.mark.parametrize(
    ("command", "problems"),
    [("echo done", []), ("echo done; exit 3", ["exit code 3"]), ("true", ["missing from the output: ^done"])],
)
def test_stage_without_pytest_needs_its_output_and_exit_code(tmp_path, command, problems):
    assert run(Stage("stage", command, output=("^done",)), tmp_path, ENVIRONMENT).problems == problems


def test_background_stage_has_the_lowest_priority_and_prints_at_its_end(tmp_path, capfd):
    command = f"{shlex.quote(sys.executable)} -c 'import os; print(os.nice(0))'; exit 3"
    result = run(Stage("stage", command, output=("^19$",), background=True), tmp_path, ENVIRONMENT)
    assert (result.problems, capfd.readouterr().out) == (["exit code 3"], "19\n")


def test_stage_that_hangs_is_stopped(tmp_path):
    stage = Stage("stage", "sleep 600", timeout_seconds=0.2)
    assert run(stage, tmp_path, ENVIRONMENT).problems == ["timed out after 0.2 s"]


def test_summary_of_many_failures_is_short():
    lines = Result(["failed"] * (SHOWN_PROBLEMS + 5)).summary("stage").splitlines()
    assert "FAILED" in lines[0]
    assert lines[SHOWN_PROBLEMS + 1 :] == ["    and 5 more"]


def test_every_test_file_is_in_exactly_one_stage():
    stages = [stage for stage in (*CI, *RELEASE) if stage.name not in ("compiled", "rare")]
    repeated = {file for stage in stages if "KUBERNETES=" in stage.command for file in stage.test_files(TREE)}
    assigned = sorted([*repeated, *(file for stage in stages for file in stage.test_files(TREE) - repeated)])
    assert assigned == sorted(str(file.relative_to(TREE)) for file in TREE.glob("tests/**/test_*.py"))


def test_gate_runs_in_full_every_file_that_ci_may_defer():
    (compiled,) = (stage for stage in RELEASE if stage.name == "compiled")
    (integration,) = (stage for stage in (*CI, *RELEASE) if stage.may_defer)
    assert compiled.name in GATE
    assert integration.name == "integration"
    assert compiled.test_files(TREE) == set(integration.may_defer) == set(COMPILED_TESTS)
    assert compiled.test_files(TREE) <= integration.test_files(TREE)


@pytest.mark.parametrize("stage", [*CI, *RELEASE], ids=lambda stage: stage.name)
def test_stage_demands_evidence_and_is_documented(stage):
    assert stage.tests or stage.output
    assert set(stage.builds) <= set(BUILDS)
    assert f"`{stage.name}`" in (TREE / "docs/development/testing.md").read_text()


def test_gate_runs_the_release_slices_that_the_manual_lists():
    section = (TREE / "docs/development/testing.md").read_text().split("## Release gate")[1].split("\n## ")[0]
    assert sorted(re.findall(r"`([a-z-]+)`", section)) == sorted(GATE)
    assert set(GATE) <= {stage.name for stage in RELEASE}


def test_the_tests_that_ci_skips_can_be_collected():
    """Otherwise a broken import shows only hours into a release check."""
    in_ci = {file for stage in CI for file in stage.test_files(TREE)}
    files = sorted({file for stage in RELEASE for file in stage.test_files(TREE)} - in_ci)
    environment = {"PATH": os.environ["PATH"], "DECLARED_PROGRAMS": ""}
    command = [sys.executable, "-m", "pytest", "--collect-only", "-qq", "-p", "no:cacheprovider", *files]
    done = subprocess.run(command, cwd=TREE, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "tests/e2e/test_all_three.py" in done.stdout
