"""The first certificates of a cluster need no reads, and that shortcut neither replaces a CA nor uses a stale one."""

from __future__ import annotations

import json

import pytest

from common.features.certificates.calls import CreateCa
from common.features.certificates.parse import parse_certificate
from common.features.certificates.secret_keys import CERTIFICATE
from common.kube.errors import Conflict
from common.kube.resource import SECRET
from etcd_operator.tls.rules import certificate_steps
from tests.support.etcd.observations import KEY
from tests.support.etcd.tls import tls_harness


async def test_the_first_certificates_take_one_request_each() -> None:
    async with tls_harness() as harness:
        for step in certificate_steps(await harness.see()):
            await harness.issuer.do(step.action)
        assert [method for method, _ in harness.api.requests] == ["POST"] * 4


async def test_a_ca_that_is_missing_only_from_the_cache_is_not_replaced() -> None:
    async with tls_harness() as harness:
        create = certificate_steps(await harness.see())[0].action
        assert isinstance(create, CreateCa)
        await harness.turn()
        before = await harness.secret(create.secret)
        harness.world.store(SECRET).discard(KEY.namespace, create.secret)
        with pytest.raises(Conflict):
            await harness.turn()
        assert await harness.secret(create.secret) == before


async def test_a_ca_that_changed_after_its_creation_is_read_again() -> None:
    async with tls_harness() as harness, tls_harness() as other:
        create, issue = (step.action for step in certificate_steps(await harness.see()))
        issuer = harness.issuer
        await issuer.do(create)
        await other.turn()
        replacement = await harness.api.put("secrets", other.api.objects["secrets"][KEY.namespace, create.secret])
        harness.world.remember(SECRET, json.dumps(replacement).encode())
        await issuer.do(issue)
        ca, leaf = [(await harness.secret(name)).data[CERTIFICATE] for name in (create.secret, issue.secrets[0])]
        assert parse_certificate(leaf).issuer_key_id == parse_certificate(ca).key_id
