"""The reconciler of a class. It writes only the class's status, from which each cluster learns when it is its turn."""

from __future__ import annotations

from typing import NamedTuple

from common.control.key import Key
from common.control.metrics import CLUSTER_METRICS
from common.control.operator import Reconciler, World
from common.control.plan import Plan
from common.features.classes.admission import former_destinations, stable_spec
from common.features.classes.api import ClassSpec
from common.features.classes.backups.histories import Histories
from common.features.classes.rollout import ClassStatus, stored_rollout
from common.features.classes.survey.surveyor import surveyed_histories
from common.features.classes.waves import report
from common.features.classes.waves.census import Census
from common.features.classes.waves.decision import decide, is_halted
from common.features.classes.waves.observe import observe_census
from common.resources.kind import CustomResource, Kind

CLUSTER_METRICS.add_gauges(
    {
        "class_clusters": "Number of clusters that use a class.",
        "class_clusters_updated": "How many clusters of a class have settled on its revision, or need no change.",
        "class_rollout_halted": "1 while a failed cluster halts the rollout of a class, and otherwise 0.",
    }
)


class Observation(NamedTuple):
    """A valid class and its clusters."""

    key: Key
    resource: CustomResource[ClassSpec]
    census: Census
    histories: Histories | None
    now: float


def class_reconciler(kind: Kind) -> Reconciler:
    """Return the reconciler of a class kind."""
    return Reconciler((kind,), _observe, _analyze)


async def _observe(key: Key, resource: CustomResource[ClassSpec], world: World) -> Observation:
    census = await observe_census(resource, world)
    return Observation(key, resource, census, surveyed_histories(key, resource, world), world.now)


def _analyze(observed: Observation) -> Plan[ClassStatus]:
    before = stored_rollout(observed.resource)
    decision = decide(observed.census, before, observed.now)
    rollout = decision.status
    return Plan(
        status=ClassStatus(
            revision=rollout.revision,
            rollout=rollout,
            stable_spec=stable_spec(observed.resource, rollout),
            former_destinations=former_destinations(observed.resource, rollout),
            histories=observed.histories,
        ),
        conditions=(report.rolled_out(observed.census, rollout),),
        events=tuple(report.events(before, rollout)),
        metrics={
            "class_clusters": sum(wave.clusters for wave in rollout.waves),
            "class_clusters_updated": sum(wave.updated for wave in rollout.waves),
            "class_rollout_halted": is_halted(rollout.clusters),
        },
        requeue_after=decision.requeue_after,
    )
