"""The policy: what is checked, what is kept up, and in which order an administrator would look at things."""

from __future__ import annotations

import msgspec

from common.control.decide import refused_but, rejected
from common.control.plan import Apply, Call, Condition, Plan, Refused, Step, healing, together
from common.control.snapshots.rules import snapshot_figures, snapshot_news
from etcd_operator.calls import PromoteMember, RemoveMember
from etcd_operator.care.calls import ConfirmNothingLeft
from etcd_operator.care.complaints import CREATED_WITHIN
from etcd_operator.membership import next_record, replicas, replicas_seen, with_removals, with_votes
from etcd_operator.objects import Objects
from etcd_operator.observation import Observation
from etcd_operator.report import conditions, status
from etcd_operator.restore.course import without_lasting
from etcd_operator.rules.auth import keep_auth, members_deny, refuse_auth_wish
from etcd_operator.rules.bootstrap import await_former, await_quorum, bootstrap, free_stuck_pods
from etcd_operator.rules.certificates import certificates, renew_at_least, rotating
from etcd_operator.rules.drill import drill_steps
from etcd_operator.rules.first_volumes import correct_first_volumes
from etcd_operator.rules.healing import replace_spoiled_member, volume_is_full
from etcd_operator.rules.maintenance import defragment, heal_no_space, space_figures, space_is_short
from etcd_operator.rules.membership import (
    add_member,
    drop_leftovers,
    finish_learner,
    replace_lost_member,
    shrink,
    start_joining_member,
)  # fmt: skip
from etcd_operator.rules.paused import paused
from etcd_operator.rules.recovery import rebuild
from etcd_operator.rules.refuse import CHECKS
from etcd_operator.rules.restore import restore, tidy
from etcd_operator.rules.roll import replace_stuck_pods, roll
from etcd_operator.rules.secrets import set_secret_owners
from etcd_operator.rules.settle import await_members, settle
from etcd_operator.rules.snapshots import described, snapshot_steps
from etcd_operator.rules.strangers import note_strangers, remove_stranger_that_never_came, strangers_are_listed
from etcd_operator.rules.tls import TLS_CHECKS, await_certificates
from etcd_operator.rules.upgrade import change_minor, release, turn_back
from etcd_operator.rules.volumes import grow_volumes, of_another_make, renew_stateful_set, volumes_cannot_grow

NOTICES = (members_deny, space_is_short, volume_is_full, volumes_cannot_grow, strangers_are_listed)
"""What is said beside what is done."""
BESIDE = (note_strangers, keep_auth, set_secret_owners, grow_volumes)
"""Rules that wait for no other, and that no other waits for. Their calls come last: a wish that the API server or etcd
refuses, again and again, must not keep a member from being replaced. Volumes are the last of them: a quota of storage
may not let them grow for months, and nobody's password may wait for that."""
RULES = (
    free_stuck_pods, await_certificates, restore, rebuild, bootstrap, await_quorum, replace_spoiled_member,
    heal_no_space, replace_lost_member, remove_stranger_that_never_came, replace_stuck_pods, start_joining_member,
    finish_learner, add_member, shrink, drop_leftovers, renew_stateful_set, turn_back, roll, rotating, change_minor,
    defragment, await_members, tidy, settle,
)  # fmt: skip

HEALING = frozenset({"Replacing", "Joining"})
"""What goes on also while the API server refuses the StatefulSet: pods and their number are then as they were, which is
all that a member needs who takes the place of a lost one."""


def analyze(seen: Observation) -> Plan:
    """The next safe steps for one cluster. Pure. Raises Refused for a new cluster whose spec is invalid."""
    if (held := paused(seen)) is not None:
        return _reported(seen, held)
    try:
        for check in (*CHECKS, *TLS_CHECKS, refuse_auth_wish):
            check(seen)
    except Refused as refused:
        return _rejected(seen, refused)
    if (held := await_former(seen)) is not None:
        return msgspec.structs.replace(_reported(seen, held), look_again=held.look_again)
    if (anew := correct_first_volumes(seen)) is not None:
        return msgspec.structs.replace(_reported(seen, anew), look_again=anew.look_again)
    now = release(seen)
    beside = [plan for rule in BESIDE if (plan := rule(seen)) is not None]
    outcome = next(plan for rule in RULES if (plan := rule(seen)) is not None)
    record = next_record(seen)
    if record.existing:
        recovery = without_lasting(seen, record.recovery, now.version)
        record = msgspec.structs.replace(record, version=str(now.version), image=now.image, recovery=recovery)
        record = with_votes(record, (s.action.pod for s in outcome.steps if isinstance(s.action, PromoteMember)))
        record = with_removals(record, [s.action.pod for s in outcome.steps if isinstance(s.action, RemoveMember)])
    upkeep = _upkeep(seen, Objects(seen, record, replicas(seen), now.version, now.image), now.why)
    calls = [step for one in beside for step in one.steps if isinstance(step.action, Call)]
    noted = [step for one in beside for step in one.steps if step not in calls]
    heals = any(reason.code in HEALING for reason in outcome.reasons)
    next_steps = healing(outcome) if heals else outcome.steps
    steps = (*upkeep, *noted, *next_steps, *snapshot_steps(seen), *drill_steps(seen), *calls)
    plan = msgspec.structs.replace(together([*beside, outcome]), steps=steps)
    said = (now.held, *(notice(seen) for notice in NOTICES))
    more = tuple(r for r in said if r is not None and r not in plan.reasons)
    plan = msgspec.structs.replace(plan, reasons=(*plan.reasons, *more))
    return _reported(seen, plan)


def _rejected(seen: Observation, refused: Refused) -> Plan:
    """Renew certificates and report how the members are. Raises Refused for a cluster that does not exist yet."""
    renewal = renew_at_least(seen)
    if seen.stateful_set is None and not seen.pods:
        return refused_but(refused, renewal)
    health = bootstrap(seen) or await_quorum(seen) or await_members(seen) or settle(seen)
    plan = _reported(seen, together([renewal or Plan(), health]))
    blocked = Condition("Progressing", "False", refused.reason.code, refused.reason.message)
    conditions = tuple(blocked if c.type == blocked.type else c for c in plan.conditions)
    return rejected(refused.reason, msgspec.structs.replace(plan, conditions=conditions), refused.look_again)


def _upkeep(seen: Observation, objects: Objects, why: str) -> tuple[Step, ...]:
    """Every object, as it is wanted now.

    The member list is written first: a pod must find its name in it. And where there is a StatefulSet but no list,
    somebody took the list away; a first look that was cut off half way must not look like that.
    """
    members, *rest = objects
    if of_another_make(seen):  # the API server would refuse it: renew_stateful_set comes first
        rest = [o for o in rest if o["kind"] != "StatefulSet"]
    first = seen.stateful_set is None
    why = _CREATED if first else why or "brought in line with the resource"
    starts_over = seen.untouched and seen.ran_before  # the caches may not have heard of an import yet
    return (
        *([Step(ConfirmNothingLeft(), _CREATED, quiet=True)] if starts_over else []),
        *certificates(seen),
        Step(Apply(members), _CREATED if first else "the member list changed", alone=True, quiet=not first),
        *(Step(Apply(made, replicas_seen(seen, made)), why) for made in rest),
    )


_CREATED = "the cluster is created"


UNHEARD = CREATED_WITHIN + 5.0
"""Seconds until a look at a cluster of which no pod runs yet: what keeps them from it may make no event."""


def _reported(seen: Observation, plan: Plan) -> Plan:
    """With conditions and status; without a look before long where no pod runs that could change unseen."""
    watched = seen.progress.busy or any(pod.address for pod in seen.pods)
    return msgspec.structs.replace(
        plan,
        conditions=conditions(seen, plan),
        status=status(seen, plan),
        news=plan.news + snapshot_news(seen.snapshots, described),
        figures={**plan.figures, **snapshot_figures(seen.snapshots), **space_figures(seen)},
        look_again=plan.look_again if watched or plan.look_again is None else UNHEARD,
    )
