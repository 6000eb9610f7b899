"""Clusters that give an EtcdUser no credentials. tests/integration/etcd/test_users.py has those that do."""

import msgspec
import pytest

from common.resources.decode import decode
from common.sdk import STATEFUL_SET, StatefulSet, World
from etcd_operator.api import v1
from etcd_operator.operator import OPERATOR
from etcd_operator.tls.observation import TLS_ANNOTATION, desired_tls_config, encode_tls_config
from etcd_operator.users.controller import connection
from tests.unit.etcd_operator.users.test_rules import CART

PROVIDED = {"mode": "Secrets", "serverSecret": "server", "clientSecret": "client"}


@pytest.mark.parametrize(
    ("spec", "reason"),
    [
        ({}, "AuthenticationDisabled"),
        ({"auth": {"enabled": False}}, "AuthenticationDisabled"),
        ({"auth": {}, "tls": PROVIDED}, "CertificateNotPossible"),
    ],
)
async def test_reason_is_reported(spec, reason):
    metadata = {"name": "db", "namespace": "default"}
    cluster = decode(v1.KIND, {"metadata": metadata, "spec": {"version": "3.6.16"} | spec})
    annotations = {TLS_ANNOTATION: encode_tls_config(desired_tls_config("db", cluster.spec.tls))}
    stateful_set = msgspec.json.encode({"metadata": metadata | {"annotations": annotations}, "spec": {}})
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    world.store(STATEFUL_SET).put(msgspec.json.decode(stateful_set, type=StatefulSet))
    assert (await connection(cluster, CART, world)).code == reason
