"""No learner enters the client Service, however it joins and whichever release created the cluster."""

import copy

import msgspec
import pytest

from common.kube.resource import POD, PVC, SERVICE, STATEFUL_SET
from etcd_operator.api.versions import Version
from tests.support.simulation.etcd.scenario import ETCD
from tests.support.simulation.etcd.world import EtcdWorld
from tests.support.simulation.faults import destroy
from tests.support.simulation.scenario import converge
from tests.world.etcd.test_forecast import forecast_and_compare, run_until_idle

OLD = "3.5.18"
NEW = "3.6.16"


class JoiningWorld(EtcdWorld):
    """Three members. It records the learners that the operator leaves exposed to clients."""

    def __init__(self, version, ephemeral=False):
        self._given = {"size": 3, "version": version}
        self.learners = set()
        self.exposed = set()
        super().__init__(next(seed for seed in range(100) if EtcdWorld(seed).ephemeral == ephemeral))

    def begin(self, spec):
        super().begin(spec | self._given)

    def selected(self):
        selector = msgspec.json.decode(self.api.get(SERVICE, "db-client").spec)["selector"]
        return {name for name, pod in self.api.of(POD).items() if selector.items() <= pod.metadata.labels.items()}

    def uids(self):
        return {pod.metadata.uid for pod in self.api.of(POD).values()}

    def work(self):
        super().work()
        for process in self.etcd.ensemble:
            peer = self.checker.config().get(process.member)
            if peer is not None and peer.learner:
                self.learners.add(process.pod)
                if self._can_be_ready(process) and process.pod in self.selected():
                    self.exposed.add(process.pod)

    def _can_be_ready(self, learner):
        """tests/integration/etcd/test_learner_probe.py shows which probes a real learner passes."""
        probe = self.kubernetes.pods[learner.pod].container["readinessProbe"]
        return learner.version < Version(3, 5, 19) or probe.get("successThreshold", 1) == 1

    async def create(self, released):
        await self.reconcile()
        if released:
            manifest = copy.deepcopy(self.api.server.require(STATEFUL_SET, "db"))
            template = manifest["spec"]["template"]
            template["metadata"]["labels"].pop("triad.dev/serves-clients", None)
            template["metadata"].pop("annotations", None)
            probe = template["spec"]["containers"][0]["readinessProbe"]
            probe.pop("successThreshold", None)
            probe["periodSeconds"] = 5
            self.api.server.apply(manifest, self.definition.operator.name)
        await converge(ETCD, self)


JOINS = {
    "scale-up": (False, lambda world: world.edit_spec(size=5)),
    "lost PVC": (False, lambda world: destroy(world, world.api.get(PVC, "data-db-1"))),
    "volume move": (False, lambda world: world.edit_spec(storage={"size": "4Gi", "storageClassName": "fast"})),
    "lost emptyDir": (True, lambda world: world.kubernetes.end(world.api.get(POD, "db-1"))),
    "emptyDir rollout": (True, lambda world: world.edit_spec(podTemplate={"metadata": {"labels": {"a": "b"}}})),
}


@pytest.mark.parametrize("released", [False, True], ids=["new", "released"])
@pytest.mark.parametrize("version", [OLD, NEW])
@pytest.mark.parametrize("join", JOINS)
async def test_learner_never_enters_the_client_service(join, version, released):
    ephemeral, cause = JOINS[join]
    world = JoiningWorld(version, ephemeral)
    with world.connected():
        await world.create(released)
        cause(world)
        await run_until_idle(world)
    assert world.learners
    assert world.exposed == set()
    assert len(world.selected()) == world.spec["size"]
    assert world.conditions["Degraded"]["reason"] == "Healthy"


@pytest.mark.parametrize("version", [OLD, NEW])
async def test_pods_of_an_earlier_release_restart_only_for_an_edit(version):
    world = JoiningWorld(version)
    with world.connected():
        await world.create(released=True)
        original = world.uids()
        await forecast_and_compare(world, {"size": 5})
        for size in (5, 3, 5):
            world.edit_spec(size=size)
            await run_until_idle(world)
            before = world.uids()
            world.api.remove(STATEFUL_SET, "db")
            await run_until_idle(world)
            assert original <= world.uids() == before
        predicted = await forecast_and_compare(world, {"podTemplate": {"metadata": {"labels": {"a": "b"}}}})
    assert len(predicted.restarts) == 5


@pytest.mark.parametrize("released", [False, True], ids=["new", "released"])
async def test_voters_return_to_the_service_while_the_operator_is_down_during_a_join(released):
    world = JoiningWorld(OLD)
    voters = {"db-0", "db-1", "db-2"}
    with world.connected():
        await world.create(released)
        world.edit_spec(size=5)
        while not world.learners:
            await world.reconcile()
            world.pass_time(1.0)
    for name in voters:
        world.kubernetes.end(world.api.get(POD, name))
    for _ in range(30):
        world.pass_time(5.0)
    assert world.selected() == voters
