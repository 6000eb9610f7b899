"""Certificates are renewed while a cluster cannot be observed, and a CA is removed only after a live check."""

from dataclasses import replace

import pytest

from common.control.plan import Step
from common.control.reporting import failure_log
from common.features.certificates.act import act_on_certificates
from common.kube.errors import Conflict
from common.limits.errors import ResponseTooLarge
from common.resources.decode import decode
from es_operator.operator import OPERATOR as ELASTICSEARCH
from etcd_operator.operator import OPERATOR as ETCD
from etcd_operator.tls.act import CERTIFICATES
from etcd_operator.tls.rules import certificate_steps, certificates
from tests.support.es.security import stage
from tests.support.etcd import observations
from tests.support.etcd.tls import DAY, tls_harness
from tests.support.kube.api_server import ApiServer, until
from tests.toy.operator import BOX, OPERATOR, Ring
from tests.unit.common.control.reconcile.test_controller import KEY, RECONCILED, box, running_controller
from tests.unit.etcd_operator.tls.test_rules import rotate


@pytest.mark.parametrize("error", [ResponseTooLarge.over("db-0", 1 << 20), KeyError("field")])
async def test_failed_observation_is_reported_and_followed_by_the_renewals(monkeypatch, error):
    calls = []

    async def observe(*_):
        raise error

    async def act(call, *_):
        calls.append(call)

    monkeypatch.setattr(failure_log, "TRANSIENT_SECONDS", 0)
    operator = replace(OPERATOR, observe=observe, act=act, renewals=lambda *_: [Step(Ring(1), "Renewing")])
    api = ApiServer()
    async with running_controller(api, operator) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**RECONCILED))))
        controller.queue.add(KEY)
        await until(lambda: calls)
        assert calls[0] == Ring(1)
        assert world.resource(KEY).condition("ReconcileFailed")["status"] == "True"


async def renew(operator, key, cluster):
    """Run the renewals as the controller does, and return the renewed parts."""
    cluster.world.custom[key.kind].put(cluster.resource)
    steps = operator.renewals(key, cluster.resource, cluster.world)
    for step in steps:
        await operator.act(step.action, key, cluster.world, cluster.client)
    return {part for step in steps for part in step.action.parts}


async def test_etcd_renews_when_due_and_rotates_no_ca():
    async with tls_harness(mode="Own") as cluster:
        await cluster.settle()
        cluster.annotate(rotate_authority="1")
        assert await renew(ETCD, observations.KEY, cluster) == set()
        cluster.now += 61 * DAY
        assert await renew(ETCD, observations.KEY, cluster) == {"peer", "server", "client"}
        assert await renew(ETCD, observations.KEY, cluster) == set()


async def test_elasticsearch_renews_when_due():
    async with stage() as cluster:
        await cluster.start()
        assert await renew(ELASTICSEARCH, cluster.key, cluster) == set()
        leaves = (await cluster.see()).tls.leaves
        cluster.now = min(leaf.not_after for leaf in leaves.values()) - DAY
        assert await renew(ELASTICSEARCH, cluster.key, cluster) == set(leaves)
        assert await renew(ELASTICSEARCH, cluster.key, cluster) == set()


async def test_previous_ca_stays_if_a_member_turns_out_to_need_it():
    async with tls_harness(mode="Own") as cluster:

        async def observe(*_):
            return certificates(await cluster.see())

        async def act(call):
            driver = replace(CERTIFICATES, observe=observe)
            await act_on_certificates(driver, ETCD.name, call, observations.KEY, cluster.world, cluster.client)

        await rotate(cluster)
        cluster.annotate(rotate_authority="once", drop_former_authority="once")
        await cluster.turn()
        (removal,) = certificate_steps(await cluster.see())
        cluster.world.custom[observations.KEY.kind].put(cluster.resource)
        cluster.stale = ("db-1",)
        with pytest.raises(Conflict, match="still in use"):
            await act(removal.action)
        assert len((await cluster.see()).tls.authority.trusted) == 2
        cluster.stale = ()
        await act(removal.action)
        assert len((await cluster.see()).tls.authority.trusted) == 1
