"""The files are those of rage, an independent implementation of age, and no change of one goes unnoticed."""

import random
from itertools import pairwise

import pyrage
import pytest
from pyrage.x25519 import Identity

from common.storage.streams.age_format import Damaged, NoMatchingKey, decrypt, encrypt, read_ranges

CHUNK = 64 << 10
SEALED = CHUNK + 16
SIZES = [0, 1, CHUNK - 1, CHUNK, CHUNK + 1, 2 * CHUNK, 15 * CHUNK, 16 * CHUNK, 33 * CHUNK + 7]
OWN, OTHER = Identity.generate(), Identity.generate()


def cut(data, seed):
    """Split at random places, which may coincide, and at the ends of the first chunks."""
    rng = random.Random(seed)
    places = sorted((0, 1, CHUNK, SEALED, len(data), *(rng.randint(0, len(data)) for _ in range(6))))
    return [data[start:end] for start, end in pairwise(places)]


def sealed(plaintext, seed=0):
    return b"".join(encrypt(cut(plaintext, seed), [str(OTHER.to_public()), str(OWN.to_public())]))


def opened(file, seed=0):
    return b"".join(decrypt(cut(file, seed), [str(OWN)]))


@pytest.mark.parametrize("size", SIZES)
def test_each_implementation_reads_the_files_of_the_other(size):
    plaintext = random.Random(size).randbytes(size)
    ours = sealed(plaintext, size)
    assert pyrage.decrypt(ours, [OWN]) == pyrage.decrypt(ours, [OTHER]) == plaintext
    theirs = pyrage.encrypt(plaintext, [OTHER.to_public(), OWN.to_public()])
    assert opened(theirs, size) == plaintext
    read = read_ranges(lambda first, length: theirs[first : first + length], [str(OWN)])
    for first in (0, size // 2, max(0, size - 3)):
        assert read(first, CHUNK + 5) == plaintext[first : first + CHUNK + 5]


def test_no_two_files_share_a_key_or_a_nonce():
    one, other = sealed(bytes(32)), sealed(bytes(32))
    assert not set(one.splitlines()[1:6]) & set(other.splitlines()[1:6])
    assert (one[-64:-48] != other[-64:-48], one[-48:] != other[-48:]) == (True, True)


def test_every_changed_byte_and_every_truncation_is_refused():
    file = sealed(b"secret")
    for at in range(len(file)):
        for damaged in (file[:at], file[:at] + bytes([file[at] ^ 1]) + file[at + 1 :]):
            with pytest.raises((Damaged, NoMatchingKey)):
                opened(damaged)


@pytest.mark.parametrize("order", [[], [0], [0, 1], [1, 0, 2], [0, 2], [0, 1, 2, 2]])
def test_whole_chunks_cannot_be_dropped_moved_or_added(order):
    file = sealed(bytes(3 * CHUNK))
    start = len(file) - 3 * SEALED
    with pytest.raises(Damaged):
        opened(file[:start] + b"".join(file[start + number * SEALED :][:SEALED] for number in order))


def test_file_for_another_key_is_not_damaged():
    with pytest.raises(NoMatchingKey):
        opened(pyrage.encrypt(b"secret", [OTHER.to_public()]))


def test_error_of_the_source_leaves_no_readable_file():
    def failing():
        yield bytes(32 * CHUNK)
        raise OSError

    written = []
    with pytest.raises(OSError):
        written.extend(encrypt(failing(), [str(OWN.to_public())]))
    assert written
    with pytest.raises(Damaged):
        opened(b"".join(written))
