"""The text of keys, and their ranges."""

import random

import pytest

from etcd_operator.keys.selection import KeySelection, common_prefix, from_text, to_text

PIECES = (b"\\", b"x", b"5c", b"ff", b"\xff", b"\0", b"\x1b", b" ", b"/", "é".encode(), "\u202e".encode(), b"\xc3")


def random_keys(dice, count):
    return [b"".join(dice.choices(PIECES, k=dice.randint(1, 4))) for _ in range(count)]


def test_text_of_any_key_is_printable_and_exact():
    for key in random_keys(random.Random(1), 5000):
        text = to_text(key)
        assert text.isprintable() and text == text.rstrip()
        assert from_text(text) == key


@pytest.mark.parametrize("text", ["/orders/1", r"C:\dir\x", "größe 1", "$(HOME)"])
def test_ordinary_keys_are_their_own_text(text):
    assert to_text(text.encode()) == text
    assert from_text(text) == text.encode()


@pytest.mark.parametrize("seed", range(20))
def test_ranges_hold_each_selected_key_once_and_no_other(seed):
    dice = random.Random(seed)
    keys = random_keys(dice, 500)
    selection = KeySelection(tuple(key[:2] for key in keys[:6]), tuple(keys[4:12]))
    ranges = selection.ranges()

    for key in keys:
        assert sum(one.start <= key and (one.end is None or key < one.end) for one in ranges) == (key in selection)
    assert [one.start for one in ranges] == sorted(one.start for one in ranges)


def test_common_prefix():
    assert common_prefix([b"/a/2", b"/a/", b"/a/10"]) == b"/a/"
    assert common_prefix([b"a", b"b"]) == b""
