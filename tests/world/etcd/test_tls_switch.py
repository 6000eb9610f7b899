"""TLS is turned on in stages, also if the StatefulSet is deleted at the time of the edit."""

import pytest

from tests.support.simulation.etcd.faults import orphan_set
from tests.support.simulation.etcd.scenario import ETCD
from tests.support.simulation.etcd_tls import ETCD_TLS, SECRETS, TlsWorld
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import converge


def without(name):
    return {key: value for key, value in SECRETS.items() if key != name}


OFF = {"mode": "Off"}
ALLOW = {"plaintextClients": "Allow"}
DENY = {"plaintextClients": "Deny"}
PEERS = without("serverSecret")
CLIENTS = without("peerSecret")


def protocols(world):
    return [(world.listens(process, "peer"), world.listens(process, "client")) for process in world.etcd.ensemble]


async def cluster_with(tls):
    world = TlsWorld(1)
    world.was_denied = True
    world.edit_spec(size=3, version="3.6.16")
    requested = {} if tls == OFF else DENY if "serverSecret" in tls else ALLOW
    for step in (OFF, tls | requested):
        world.edit_spec(tls=step)
        with world.connected():
            await converge(ETCD_TLS, world)
    return world


@pytest.mark.parametrize(("before", "after"), [(OFF, CLIENTS), (PEERS, SECRETS), (CLIENTS, SECRETS)])
async def test_switch_is_staged_although_the_stateful_set_was_deleted(before, after):
    world = await cluster_with(before)
    world.edit_spec(tls=after | DENY)
    orphan_set(world)
    with world.connected():
        await converge(ETCD_TLS, world)
    assert protocols(world) == [({"https" if "peerSecret" in after else "http"}, {"https"})] * 3


@pytest.mark.parametrize(("before", "ignored"), [(SECRETS, OFF), (CLIENTS, SECRETS), (OFF, CLIENTS)])
async def test_ignored_edit_stays_ignored_when_the_stateful_set_is_recreated(before, ignored):
    world = await cluster_with(before)
    template = world.kubernetes.revision(NAME)
    running = protocols(world)
    world.edit_spec(tls=ignored)
    orphan_set(world)
    with world.connected():
        await converge(ETCD, world)
    assert (world.kubernetes.revision(NAME), protocols(world)) == (template, running)
