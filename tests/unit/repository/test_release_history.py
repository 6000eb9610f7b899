"""The release gate and the release check resume, but only from passes of the same commit."""

import os
import subprocess

import pytest

from tests.stages.history import History, clean_commit
from tests.stages.runner import Stage
from tests.stages.suite import run_slices

COMMIT = "git add -A && git -c user.name=test -c user.email=test@example.com commit -q --allow-empty -m change"
ENVIRONMENT = {"PATH": os.environ["PATH"]}


class Checkout:
    """A Git repository with the slices a, b and c."""

    def __init__(self, root):
        self.root = root
        self.shell(f"git init -q && echo .out >.gitignore && {COMMIT}")

    def shell(self, command):
        subprocess.run(command, shell=True, cwd=self.root, env=ENVIRONMENT, check=True)

    def run(self, b="true", interrupt_at=None, resume=True, **variables):
        """Return whether the run passed, and which slices it started."""
        started = []

        def prepare(stage):
            if stage.name == interrupt_at:
                raise KeyboardInterrupt
            started.append(stage.name)

        stages = [Stage("a", "true"), Stage("b", b), Stage("c", "true")]
        passed = run_slices(stages, self.root, ENVIRONMENT | variables, prepare, resume=resume)
        return passed, "".join(started)

    def summary(self, name):
        return History(self.root).summary(name, clean_commit(self.root))


@pytest.fixture
def checkout(tmp_path):
    return Checkout(tmp_path)


def test_interrupted_run_resumes_with_the_unfinished_slices(checkout, capsys):
    with pytest.raises(KeyboardInterrupt):
        checkout.run(interrupt_at="b")
    assert "1 of 3 slices passed" in capsys.readouterr().out
    assert checkout.run() == (True, "bc")
    assert capsys.readouterr().out.count(clean_commit(checkout.root)[:8]) == 3


def test_failed_slice_runs_again_and_its_failure_stays_visible(checkout):
    assert checkout.run(b="false") == (False, "abc")
    assert checkout.run() == (True, "b")
    assert "earlier failures at that commit: 1" in checkout.summary("b")


def test_later_failure_cancels_a_pass(checkout):
    checkout.run()
    assert checkout.run(b="false", resume=False) == (False, "abc")
    assert checkout.run(b="false") == (False, "b")


@pytest.mark.parametrize("change", [COMMIT, "touch new.py", "echo edit >>.gitignore"])
def test_pass_does_not_count_for_other_code(checkout, change):
    checkout.run()
    commit = clean_commit(checkout.root)
    checkout.shell(change)
    assert commit[:8] in checkout.summary("a")
    assert "not the working tree" in checkout.summary("a")
    assert checkout.run() == (True, "abc")


def test_pass_with_uncommitted_changes_is_not_recorded(checkout, capsys):
    checkout.shell("touch fix.py")
    assert checkout.run() == (True, "abc")
    assert "not recorded" in capsys.readouterr().out
    checkout.shell("rm fix.py")
    assert checkout.run() == (True, "abc")


def test_slices_are_not_recorded_once_the_tree_changes_during_a_run(checkout):
    checkout.run(b="touch fix.py")
    checkout.shell("rm fix.py")
    assert checkout.run() == (True, "bc")


def test_narrowed_run_is_not_recorded(checkout):
    assert checkout.run(CASES="one") == (True, "abc")
    assert "no recorded run" in checkout.summary("a")
