"""Compressed data from tenants is read up to a limit, and never in part."""

import base64
import gzip
import zlib

import msgspec
import pytest

from common.features.backups.lineage.summary import MAX_UNPACKED_BYTES, unpack
from common.limits.compression import decompress
from prom_operator.config.published import MAX_CONFIG_BYTES, published_text


@pytest.mark.parametrize("compress", [gzip.compress, zlib.compress])
def test_only_complete_data_within_the_limit_is_returned(compress):
    assert decompress(compress(bytes(100)), 100) == bytes(100)
    for data in (compress(bytes(101)), compress(bytes(100))[:-1], b""):
        with pytest.raises(zlib.error):
            decompress(data, 100)


def test_oversized_summary_is_damaged_and_not_empty():
    assert unpack(base64.b85encode(zlib.compress(b" " * MAX_UNPACKED_BYTES + b"{}")).decode()) is None


def test_oversized_configuration_is_not_read():
    secret = msgspec.json.encode({"file": gzip.compress(bytes(MAX_CONFIG_BYTES + 1), 1)})
    assert len(published_text(secret, "file")) == 0
