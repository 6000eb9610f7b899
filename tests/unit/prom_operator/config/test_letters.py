import sys

import pytest

from prom_operator.config.letters import has_unknown_letter


@pytest.mark.parametrize(("go", "count"), [((1, 19), 131_891), ((1, 21), 132_416)], ids=["unicode-13", "unicode-14"])
def test_the_letters_do_not_grow_with_the_unicode_version_of_python(go, count):
    letters = [each for each in map(chr, range(sys.maxunicode + 1)) if each.isalpha() or each.isdecimal()]
    assert sum(not has_unknown_letter(letter, go) for letter in letters) == count
