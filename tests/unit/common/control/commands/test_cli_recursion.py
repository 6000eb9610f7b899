from __future__ import annotations

import resource
import sys
from collections.abc import Iterator

import pytest

from common.control.commands.cli import raise_recursion_limit
from common.kube.codec import codec_for
from common.kube.objects import Object


@pytest.fixture
def limits() -> Iterator[None]:
    levels = sys.getrecursionlimit()
    stack = resource.getrlimit(resource.RLIMIT_STACK)
    yield
    sys.setrecursionlimit(levels)
    if resource.getrlimit(resource.RLIMIT_STACK) != stack:  # Python on macOS cannot set it, even to the same value
        resource.setrlimit(resource.RLIMIT_STACK, stack)


def test_a_resource_at_the_api_servers_nesting_limit_is_decoded(limits: None) -> None:
    spec = b'{"a":' * 9_990 + b"1" + b"}" * 9_990
    items = b'{"metadata":{"name":"deep"},"spec":%b},{"metadata":{"name":"other"}}' % spec
    body = b'{"metadata":{},"items":[%b]}' % items
    with pytest.raises(RecursionError):
        codec_for(Object).page(body)
    raise_recursion_limit()
    assert [found.metadata.name for found in codec_for(Object).page(body)[0]] == ["deep", "other"]
