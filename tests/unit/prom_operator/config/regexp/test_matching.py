from random import Random

import pytest
import re2

from prom_operator.config.regexp.matching import Undecided, full_match
from prom_operator.config.syntax import regex_error

PIECES = (
    *"aaabbA.|()*+?^$-1 {", "ab", "(?:", "(?i)", "(?s)", "(?m)", "(?i:", "(?-i:", "(?P<n>", "{2}", "{1,}", "{0,2}",
    "[ab]", "[^a]", "[a-c1]", r"[\d\s]", r"[^\W]", "[]a]", "[a-]", r"\d", r"\w", r"\W", r"\s", r"\S", r"\b", r"\B",
    r"\A", r"\z", r"\.", r"\n", r"\x61", r"\Qa.\E", "*?",
)  # fmt: skip


def test_random_patterns_match_as_in_re2():
    random = Random(1)
    outcomes = []
    while len(outcomes) < 30_000:
        pattern = "".join(random.choices(PIECES, k=random.randrange(6)))
        if regex_error(pattern) is None and pattern.count("<n>") < 2:
            expected = re2.compile(f"^(?:{pattern})$")
            for text in ("".join(random.choices("aaabbA1. \n", k=random.randrange(4))) for _ in range(10)):
                outcomes.append(full_match(pattern, text))
                assert outcomes[-1] == bool(expected.search(text)), (pattern, text)
    assert sum(outcomes) > 1000


def test_a_pattern_that_makes_a_backtracking_engine_hang_is_decided():
    assert not full_match("(a*)*b", "a" * 50)


@pytest.mark.parametrize("pattern", [r"\pL+", "[[:alpha:]]+", "(?:.{0,30}){30}", "a|" * 3000])
def test_what_is_too_costly_or_not_modeled_is_not_guessed(pattern):
    with pytest.raises(Undecided):
        full_match(pattern, "a" * 1000)
