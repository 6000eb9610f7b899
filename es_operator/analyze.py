"""From what is seen to what is done next. The order of the rules is the policy."""

from __future__ import annotations

import msgspec

from common.control.decide import refused_but
from common.control.plan import Apply, Plan, Refused, Step, apply_all, healing, together
from common.control.snapshots.rules import snapshot_figures, snapshot_news
from es_operator import objects
from es_operator.calls import SetSecretOwners
from es_operator.companions import companions, leftovers, network_policies
from es_operator.observation import Observation
from es_operator.report import conditions_of, status_of, with_health
from es_operator.rules.auth import await_password, tell_nodes, users
from es_operator.rules.awareness import spread_copies
from es_operator.rules.bootstrap import form, former_goes, list_anew
from es_operator.rules.certificates import certificates, renew_at_least, rotating
from es_operator.rules.claims import delete_drained_claims, record_on_claims
from es_operator.rules.disks import grow_full_volumes
from es_operator.rules.drain import drain, remove_empty
from es_operator.rules.drill import drill_steps
from es_operator.rules.heal import not_answering, nothing_runs, replace_broken, replace_shut_out
from es_operator.rules.keystore import keystore_step, plain_text_step, secure_settings_first
from es_operator.rules.outcome import said_beside
from es_operator.rules.refusals import refuse_invalid, version_known
from es_operator.rules.restore import restore_at_birth
from es_operator.rules.roll import roll
from es_operator.rules.settle import HEALTH_LOOK, settle
from es_operator.rules.size import replicas_seen
from es_operator.rules.snapshots import described, snapshot_steps
from es_operator.rules.upgrade import LOOK, Release, prepare, release
from es_operator.rules.upkeep import (
    allow_allocation,
    allow_allocation_at_least,
    enough_masters,
    exclude_what_leaves,
    let_vote_again,
    let_write_again,
    retry_failed,
)  # fmt: skip
from es_operator.rules.volumes import grow_volumes, keep_volumes, renew_stateful_set

BESIDE = (
    grow_volumes,
    grow_full_volumes,
    tell_nodes,
    let_write_again,
    retry_failed,
    record_on_claims,
    delete_drained_claims,
)
"""Rules that wait for no other, and that no other waits for. Their steps come last: a volume that a quota does not let
grow is refused again and again, which must not keep a node from being replaced."""
RULES = (
    replace_broken,
    nothing_runs,
    form,
    await_password,
    not_answering,
    replace_shut_out,
    enough_masters,
    allow_allocation,
    let_vote_again,
    exclude_what_leaves,
    spread_copies,
    drain,
    remove_empty,
    roll,
    rotating,
    renew_stateful_set,
    prepare,
    settle,
)
HEALING = (replace_broken, replace_shut_out, allow_allocation)
"""What goes on also while the API server refuses a StatefulSet: it rests on those that are there, and on the nodes."""


def analyze(seen: Observation) -> Plan:
    """The plan for one cluster. Raises Refused where only a person can go on."""
    former = former_goes(seen)
    if former is not None:
        # Without a status: what answers now is another cluster, with another UUID.
        return msgspec.structs.replace(former, provisional=True)
    if seen.hub.paused:
        version_known(seen)  # what there is to say of a cluster follows from its version
        return _reported(seen, Plan(look_again=HEALTH_LOOK))  # whoever is woken by its health is not paused
    try:
        refuse_invalid(seen)
    except Refused as refused:
        watched = Plan(look_again=HEALTH_LOOK) if seen.workloads else None
        return with_health(seen, refused_but(refused, watched, allow_allocation_at_least(seen), renew_at_least(seen)))
    if (first := secure_settings_first(seen)) is not None:
        return msgspec.structs.replace(_reported(seen, first), provisional=True)
    anew = list_anew(seen)
    if anew is not None:
        # Written down before their pods go: then nothing would be left to tell that their volumes hold nothing.
        noted = Step(Apply(objects.config_map(seen, release(seen))), "no first master ever ran", alone=True, quiet=True)
        return _reported(seen, msgspec.structs.replace(anew, steps=(noted, *anew.steps) if anew.steps else ()))
    now = release(seen)
    beside = [plan for rule in BESIDE if (plan := rule(seen)) is not None]
    rule, outcome = next((rule, plan) for rule in RULES if (plan := rule(seen)) is not None)
    plan = together([*beside, outcome])
    if now.held is not None:
        plan = said_beside(plan, now.held, LOOK)
    next_steps = healing(outcome) if rule in HEALING else outcome.steps
    steps = (
        *upkeep(seen, now),
        *keep_volumes(seen, outcome),
        *next_steps,
        *snapshot_steps(seen),
        *drill_steps(seen, now),
    )
    steps += tuple(step for one in beside for step in one.steps)
    return _reported(seen, Plan(steps, reasons=plan.reasons, look_again=plan.look_again))


def upkeep(seen: Observation, now: Release) -> tuple[Step, ...]:
    """Apply every object. The ConfigMap goes first, alone: it holds who may form the cluster, and no pod may start
    before that is written down.
    """
    new = not seen.workloads
    why = "create the cluster" if new else "as the resource says"
    remembered = Step(Apply(objects.config_map(seen, now)), f"{why}: settings, and who may form it", alone=True)
    beside = (*objects.storage_classes(seen), *objects.services(seen), objects.budget(seen))
    beside += (*companions(seen), *network_policies(seen))
    secured = [msgspec.structs.replace(step, quiet=new) for step in (*certificates(seen), *users(seen))]
    keys = tuple(step for step in (plain_text_step(seen), keystore_step(seen)) if step is not None)
    return (
        *restore_at_birth(seen),
        *secured,
        remembered,
        *keys,
        *(Step(Apply(made, replicas_seen(seen, made)), why) for made in objects.workloads(seen, now)),
        *apply_all(beside, why),
        *leftovers(seen),
        *_secret_owners(seen),
    )


def _secret_owners(seen: Observation) -> tuple[Step, ...]:
    why = "Credentials are kept for as long as the volumes are"
    return (Step(SetSecretOwners(seen.wrongly_owned), why, quiet=True),) if seen.wrongly_owned else ()


def _reported(seen: Observation, plan: Plan) -> Plan:
    return Plan(
        steps=plan.steps,
        conditions=tuple(conditions_of(seen, plan)),
        status=status_of(seen, plan),
        reasons=plan.reasons,
        look_again=plan.look_again,
        news=snapshot_news(seen.snapshots, described),
        figures=snapshot_figures(seen.snapshots),
    )
