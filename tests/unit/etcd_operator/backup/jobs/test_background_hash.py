"""The checksum that is computed in a second thread."""

import hashlib
import random

import pytest

from common.storage.failure import Failure
from etcd_operator.backup.jobs.background_hash import MIN_CHUNK_BYTES, BackgroundSha256
from etcd_operator.backup.jobs.snapshot_file import VerifiedStream


def test_small_and_large_chunks_are_hashed_in_order():
    generator = random.Random(1)
    found = BackgroundSha256()
    expected = hashlib.sha256()
    for _ in range(3):
        chunks = [generator.randbytes(generator.choice((0, 32, MIN_CHUNK_BYTES))) for _ in range(30)]
        for chunk in chunks:
            found.update(chunk)
        expected.update(b"".join(chunks))
        assert found.digest() == expected.digest()


@pytest.mark.parametrize("damaged", [0, 7])
def test_damage_in_a_large_chunk_of_a_snapshot_is_found(damaged):
    chunks = [bytes([number]) * 2 * MIN_CHUNK_BYTES for number in range(8)]
    chunks.append(hashlib.sha256(b"".join(chunks)).digest())
    intact = VerifiedStream(chunks)
    assert hashlib.sha256(b"".join(intact)).hexdigest() == intact.sha256
    chunks[damaged] = b"x" + chunks[damaged][1:]
    with pytest.raises(Failure, match="ChecksumMismatch"):
        list(VerifiedStream(chunks))
