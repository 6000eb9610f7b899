"""The list of mutations fits the source. `python -m tests.mutations` runs it."""

from pathlib import Path

from tests.mutations import entries
from tests.mutations.search import SOURCE_TEXT_TESTS, SUITES

ROOT = Path(__file__).parents[3]
MUTATIONS = [mutation for area in entries.load(ROOT).values() for mutation in area]


def test_there_are_at_least_100_different_mutations():
    assert len(MUTATIONS) >= 100
    assert len({mutation.name for mutation in MUTATIONS}) == len(MUTATIONS)
    assert len({tuple(mutation.edits) for mutation in MUTATIONS}) == len(MUTATIONS)


def test_each_mutation_applies_and_compiles():
    problems = {}
    for mutation in MUTATIONS:
        try:
            mutation.sources(ROOT)
        except entries.NotApplicable as error:
            problems[mutation.name] = str(error)
    assert problems == {}


def test_each_recorded_test_is_in_a_file_of_make_test():
    def can_catch(test):
        file = Path(test.partition("::")[0])
        in_suite = any(file.is_relative_to(suite) for suite in SUITES)
        return in_suite and (ROOT / file).is_file() and not test.startswith(SOURCE_TEXT_TESTS)

    outdated = [mutation.name for mutation in MUTATIONS if not can_catch(mutation.caught_by)]
    assert outdated == [], "run `python -m tests.mutations --record`"
