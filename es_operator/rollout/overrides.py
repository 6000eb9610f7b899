"""Lets a user skip a rule that blocks a restart or an upgrade, by naming it in an annotation.

Only rules that protect availability can be skipped, not those that protect data. Source: ECK, "Advanced control during
rolling upgrades".
"""

from __future__ import annotations

from common.sdk import Condition, Reason, format_names
from common.sdk.control import join_names
from common.sdk.resources import user_keys
from es_operator.cluster.observation import Observation

SKIP_ANNOTATION = user_keys.SKIP_RULES
SKIPPABLE = frozenset({
    "AllocationDisabled", "ExcludedByHand", "LastShardCopy", "NodesMissing", "OthersFirst", "PodsNotReady",
    "PreparingShutdown", "Recovering", "Red", "SnapshotRuns", "TakeoverStopped",
    "DeprecationsCritical", "FeatureMigrationFailed", "MigrationChecks", "PreUpgradeSnapshot", "UpgradeRefused",
    "UpgradeWaits",
})  # fmt: skip
NEVER_SKIPPED = frozenset({
    "ClusterReadOnly", "DowngradeRefused", "DrainImpossible", "DrainStuck", "Draining", "IndicesTooOld", "LastMaster",
    "MaintenancePending", "MastersMissing", "NoMaster", "NodesStart", "OneAtATime", "OperationWaits", "PVCTerminating",
    "PodCannotEnd", "RestartUnderWay", "ShutdownStalled", "StatefulSetPending", "TakingOver", "WaitingForPodToGo",
    "NodeLabelMissing", "NodesUnreadable",
})  # fmt: skip
MAX_NAME_LENGTH = 40  # of an unknown name that a message repeats


def _named_rules(observed: Observation) -> list[str]:
    return sorted(set(observed.meta.annotations.get(SKIP_ANNOTATION, "").replace(",", " ").split()))


def is_skipped(observed: Observation, rule: str) -> bool:
    """Whether the user has asked to skip a rule that may be skipped."""
    return rule in SKIPPABLE and rule in _named_rules(observed)


def unless_skipped(observed: Observation, reason: Reason) -> Reason | None:
    """Return None if the user skips the rule with this reason's name, or else the reason and how to skip it."""
    return None if is_skipped(observed, reason.code) else Reason(reason.code, with_hint(reason.message, reason.code))


def with_hint(message: str, rule: str) -> str:
    """Add to a message how to skip the rule."""
    return f"{message.removesuffix('.')}. To skip this rule, add {rule} to the annotation {SKIP_ANNOTATION}."


def skipped_rules_condition(observed: Observation) -> Condition | None:
    """Report the skipped rules for as long as the annotation is there, and the names in it that have no effect."""
    named = _named_rules(observed)
    if not named:
        return None
    skipped = [name for name in named if name in SKIPPABLE]
    refused = [name for name in named if name in NEVER_SKIPPED]
    unknown = [repr(name[:MAX_NAME_LENGTH]) for name in named if name not in SKIPPABLE | NEVER_SKIPPED]
    sentences = []
    if skipped:
        sentences.append(f"Skipping {join_names(skipped)} until the annotation {SKIP_ANNOTATION} is removed.")
    if refused:
        sentences.append(f"{join_names(refused)} cannot be skipped.")
    if unknown:
        sentences.append(f"No rule is named {format_names(unknown)}.")
    if refused or unknown:
        sentences.append(f"The annotation {SKIP_ANNOTATION} accepts {join_names(SKIPPABLE)}.")
    reason = "RuleUnknown" if unknown else "RuleNotSkippable" if refused else "SkippedByAnnotation"
    return Condition("RulesSkipped", "True" if skipped else "False", reason, " ".join(sentences))
