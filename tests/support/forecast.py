"""A minimal application for the tests of the forecast engine: StatefulSet `db`, and rules that a test supplies."""

from msgspec import Struct

from common.engine.forecast.effects import Effects
from common.engine.forecast.kubernetes import Kubernetes
from common.engine.forecast.loop import simulate
from common.engine.forecast.objects import SimulatedPod, SimulatedPvc, SimulatedStatefulSet
from common.engine.forecast.simulation import Simulation
from common.engine.forecast.templates import Templates
from common.workload.pvc import ObservedPVC

GIB = 1 << 30


def template(image):
    return {"spec": {"containers": [{"name": "db", "image": image}]}}


TEMPLATE = template("db:1")


def stateful_set(replicas, pod=TEMPLATE, size="1Gi", annotations=None):
    claim = {"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": size}}}}
    spec = {"replicas": replicas, "template": pod, "volumeClaimTemplates": [claim]}
    return {"kind": "StatefulSet", "metadata": {"name": "db", "annotations": annotations or {}}, "spec": spec}


def kubernetes(replicas=2, *, hibernated=False, templates=None):
    names = [f"db-{ordinal}" for ordinal in range(replicas)]
    pvc = ObservedPVC(name="data", uid="", requested=GIB)
    return Kubernetes(
        [SimulatedStatefulSet(name="db", replicas=replicas, hibernated=hibernated, pvc_template=pvc)],
        [] if hibernated else [SimulatedPod(name=name, uid=name) for name in names],
        [SimulatedPvc(ObservedPVC(name=f"data-{name}", uid=name, requested=GIB, capacity=GIB), name) for name in names],
        templates=templates or Templates(desired={"db": TEMPLATE}),
        effects=Effects(),
        new_pvc=lambda pvc, _: pvc,
    )


class Observed(Struct, frozen=True):
    pods: tuple[SimulatedPod, ...] = ()
    pvcs: tuple[ObservedPVC, ...] = ()
    down: bool = False

    @property
    def outdated(self):
        return [pod.name for pod in self.pods if pod.outdated]


class Toy(Simulation):
    def __init__(self, rules, *, down=False):
        super().__init__(Observed(down=down), kubernetes(), {})
        self._rules = rules

    def analyze(self):
        return self._rules(self.observed)

    def observe(self):
        pvcs = tuple(pvc.observed for pvc in self.kubernetes.pvcs.values())
        self.update(pods=tuple(self.kubernetes.pods.values()), pvcs=pvcs)

    def recover(self):
        self.update(down=False)

    def is_unfinished(self):
        return bool(self.observed.outdated)


def forecast_of(rules, **state):
    cluster = Toy(rules, **state)
    return cluster.effects.forecast(simulate(cluster))
