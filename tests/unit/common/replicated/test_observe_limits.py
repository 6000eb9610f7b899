"""A member that counted as down could be failed over while it still takes writes."""

from types import SimpleNamespace

import pytest

from common.replicated.observe import _probe
from common.sdk import ResponseTooLarge


async def test_oversized_probe_fails_the_observation():
    async def probe(connection):
        raise ResponseTooLarge.over("db-0", 1 << 20)

    with pytest.raises(ResponseTooLarge):
        await _probe(SimpleNamespace(probe=probe), SimpleNamespace(name="db-0"), {"db-0": None})
