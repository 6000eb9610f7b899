from __future__ import annotations

import sys
from collections.abc import Iterator

import msgspec
import pytest

from common.control.commands.cli import raise_recursion_limit
from common.control.reporting.status import merge_patch
from common.kube.codec import codec_for
from common.kube.objects import Object


@pytest.fixture
def limits() -> Iterator[None]:
    levels = sys.getrecursionlimit()
    yield
    sys.setrecursionlimit(levels)


def test_a_resource_at_the_api_servers_nesting_limit_is_decoded() -> None:
    spec = b'{"a":' * 9_990 + b"1" + b"}" * 9_990
    items = b'{"metadata":{"name":"deep"},"spec":%b},{"metadata":{"name":"other"}}' % spec
    body = b'{"metadata":{},"items":[%b]}' % items
    assert [found.metadata.name for found in codec_for(Object).page(body)[0]] == ["deep", "other"]


def test_a_status_at_the_api_servers_nesting_limit_is_patched(limits: None) -> None:
    before, after = (msgspec.json.decode(b'{"a":' * 9_990 + value + b"}" * 9_990) for value in (b"1", b"2"))
    with pytest.raises(RecursionError):
        merge_patch(before, after)
    raise_recursion_limit()
    assert merge_patch(before, after) == after
