"""The whole plan for any kind of server: its steps, and a status that is current even if the spec is rejected."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from msgspec.structs import replace

from common.control.plan import Condition, Plan, Refused
from prom_operator.rules.course import Seen, course
from prom_operator.rules.terminating import protect_terminating_claims
from prom_operator.servers.report import at_risk, available, reporting


def analysis(
    seen: Seen,
    refuse_invalid: Callable[[Seen], None],
    apply: Callable[[Seen], Plan],
    status_of: Callable[[Seen], Mapping[str, Any]],
    remarks: Iterable[Condition] = (),
) -> Plan:
    """Run the rules. A refusal becomes a refused plan that still reports the pods and protects their PVCs."""
    try:
        plan = course(seen, refuse_invalid, apply, remarks)
    except Refused as refused:
        return _refused(_as_deployed(seen), refused, status_of)
    return reporting(seen, plan, status_of(seen))


def _refused(seen: Seen, refused: Refused, status_of: Callable[[Seen], Mapping[str, Any]]) -> Plan:
    reason = refused.reason
    rejected = (Condition(type_, "False", reason.code, reason.message) for type_ in ("Accepted", "Reconciled"))
    protection = protect_terminating_claims(seen, Plan())
    return Plan(
        steps=protection.steps,
        conditions=(*rejected, available(seen), *at_risk(seen)),
        status=status_of(seen),
        reasons=(reason, *protection.reasons),
        look_again=refused.look_again,
        refused=True,
    )


def _as_deployed(seen: Seen) -> Seen:
    """The observation with the numbers of replicas and shards that are deployed, since the rejected ones are not."""
    spec = replace(seen.spec, replicas=max((shard.wanted for shard in seen.shards), default=seen.spec.replicas))
    if hasattr(spec, "shards"):
        deployed = max((shard.number + 1 for shard in seen.shards), default=1)
        spec = replace(spec, shards=min(deployed, seen.shard_count) if seen.retains_shards else deployed)
    return replace(seen, spec=spec)
