"""`python -m tests.mutations`, on a sample project with one function."""

import pytest

from tests.mutations import entries
from tests.mutations.__main__ import main
from tests.mutations.entries import Edit, Mutation

SOURCE = "def has_quorum(up, size):\n    return up > size // 2\n"
RELATED = "tests/unit/app/test_quorum.py"
WORLD = "tests/world/test_outage.py"
CATCHES = "def test_minority():\n    assert not has_quorum(1, 3)\n"
MISSES = "def test_majority():\n    assert has_quorum(2, 3)\n"


class Project:
    def __init__(self, root, capsys):
        self.root = root
        self.capsys = capsys
        self.write("pytest.ini", "[pytest]\naddopts = --import-mode=importlib -p pytest_timeout\n")
        self.write("app/quorum.py", SOURCE)
        (root / entries.LIST).mkdir(parents=True)
        self.list()

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def add_tests(self, name, *tests):
        self.write(name, "import pytest\nfrom app.quorum import has_quorum\n" + "".join(tests))

    def list(self, before="// 2", after="// 9", caught_by=""):
        """The default edit keeps the size of the file, so stale bytecode would hide it."""
        entries.save(self.root, "core", [Mutation("No quorum", [Edit("app/quorum.py", before, after)], caught_by)])

    def run(self, *arguments):
        exit_code = main(self.root, arguments)
        return exit_code, self.capsys.readouterr().out.splitlines()


@pytest.fixture
def project(tmp_path, capsys, monkeypatch):
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")  # they would double the time of each run
    return Project(tmp_path, capsys)


def test_recorded_test_is_tried_first_and_the_checkout_is_untouched(project):
    project.add_tests(RELATED, CATCHES)
    project.add_tests(WORLD, CATCHES)
    project.list(caught_by=f"{WORLD}::test_minority")
    before = {path: path.stat().st_mtime_ns for path in project.root.rglob("*")}
    assert project.run() == (
        0,
        [f"caught    core: No quorum  {WORLD}::test_minority", "1 mutations: 1 caught, 0 survived, 0 stale, 0 error"],
    )
    assert {path: path.stat().st_mtime_ns for path in project.root.rglob("*")} == before


@pytest.mark.parametrize("recorded", ["test_majority", "test_deleted"])
def test_search_replaces_an_outdated_record_and_starts_with_the_related_folder(project, recorded):
    project.add_tests("tests/unit/another/test_other.py", CATCHES)
    project.add_tests(RELATED, MISSES, CATCHES)
    project.list(caught_by=f"{RELATED}::{recorded}")
    assert project.run("--record")[0] == 0
    assert entries.load(project.root)["core"][0].caught_by == f"{RELATED}::test_minority"


def test_only_the_given_tests_are_asked(project):
    project.add_tests(RELATED, CATCHES)
    project.add_tests(WORLD, MISSES)
    project.list(caught_by=f"{RELATED}::test_minority")
    exit_code, lines = project.run("--tests", "tests/world")
    assert (exit_code, lines[0]) == (1, "survived  core: No quorum")


def test_a_failure_without_the_mutation_does_not_count_or_end_the_search(project):
    project.add_tests(WORLD, "def test_broken():\n    assert False\n", CATCHES)
    assert project.run()[1][0] == f"caught    core: No quorum  {WORLD}::test_minority"


def test_a_timeout_and_a_test_of_the_source_text_do_not_count(project):
    hangs = "@pytest.mark.timeout(0.2)\ndef test_hangs():\n    while has_quorum(1, 3): pass\n"
    project.add_tests(WORLD, hangs)
    project.add_tests("tests/unit/repository/test_text.py", CATCHES)
    assert project.run()[1][0] == "survived  core: No quorum"


@pytest.mark.parametrize(
    ("before", "after", "verdict"),
    [
        ("// 2", "// undefined", "survived"),
        ("def ", "import absent\ndef ", "error"),
        ("// 3", "// 9", "stale"),
        ("size", "count", "stale"),
        ("// 2", "//", "stale"),
    ],
    ids=["NameError", "collection error", "no occurrence", "two occurrences", "SyntaxError"],
)
def test_a_broken_edit_is_not_caught(project, before, after, verdict):
    project.add_tests(WORLD, CATCHES)
    project.list(before, after)
    exit_code, lines = project.run()
    assert (exit_code, lines[0].split()[0]) == (1, verdict)


def test_pattern_selects_mutations_which_run_in_separate_copies(project):
    project.add_tests(WORLD, CATCHES)
    divisors = {"Harmful": "// 9", "Harmless": "// 2 + 0", "Other": "// 8"}
    mutations = [Mutation(name, [Edit("app/quorum.py", "// 2", after)]) for name, after in divisors.items()]
    entries.save(project.root, "core", mutations)
    exit_code, lines = project.run("core: harm", "--jobs", "2")
    assert exit_code == 1
    assert lines[1:] == ["survived  core: Harmless", "2 mutations: 1 caught, 1 survived, 0 stale, 0 error"]
