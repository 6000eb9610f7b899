"""The published bundle of a user's Secret has its certificates and nothing else."""

from __future__ import annotations

import msgspec

from common.features.certificates import lifecycle
from common.kube.objects import RawObject
from common.sdk import CONFIG_MAP
from etcd_operator.operator import OPERATOR
from etcd_operator.tls.rules import certificates
from tests.support.certificates import ca, certificate
from tests.support.etcd.observations import KEY
from tests.support.etcd.tls import tls_harness


async def test_private_key_in_a_users_bundle_is_not_published():
    root = ca("root")
    server = certificate("etcd", root, names=["db-client.default.svc"])
    data = {"server.crt": server.certificate, "server.key": server.key, "server-ca.crt": root.key + root.certificate}
    async with tls_harness(mode="Secrets", serverSecret="mine", clientAuthentication=False) as db:
        db.world.store(CONFIG_MAP).decode = msgspec.json.Decoder(RawObject).decode
        await db.put("mine", data)
        (step,) = lifecycle.publish(certificates(await db.see())).steps
        db.world.custom[KEY.kind].put(db.resource)
        await OPERATOR.act(step.action, KEY, db.world, db.client)
        assert db.api.objects["configmaps"]["default", "db-ca-bundle"]["data"] == {"ca.crt": root.certificate.decode()}
        assert lifecycle.publish(certificates(await db.see())) is None
