"""Rules that keep Prometheus from falling back to a shorter retention."""

from __future__ import annotations

from collections.abc import Collection

from common.control.plan import Refused
from common.kube.quantity import QuantityError, parse
from prom_operator.configuration.retention import FIRST_IN_FILE
from prom_operator.observation import Observation


def refuse_invalid_percentage(seen: Observation) -> None:
    """Raise Refused for a percentage with which Prometheus would reject the whole configuration."""
    given = seen.spec.retention_percentage
    try:
        valid = 0 <= parse(given or 0) <= 100
    except QuantityError:
        valid = False
    if not valid:
        raise Refused("InvalidSpec", f"spec.retentionPercentage: {given!r} is not a number from 0 to 100, such as 80")


def refuse_mixed_retention(seen: Observation, kept: Collection[str]) -> None:
    """Raise Refused if pods before 3.11 would share the configuration file with pods that have no retention flags.

    The former do not start if the file sets the retention. The latter delete all but 15 days if it does not.
    `kept` are the StatefulSets whose pods stay as prometheus-operator made them.
    """
    adopted = seen.version_without_retention_flags
    if adopted is None or seen.version is None or seen.version >= FIRST_IN_FILE or set(seen.stateful_sets) <= set(kept):
        return
    raise Refused(
        "DowngradeNotPossible",
        f"spec.version: starting {seen.version} would reset the retention of the {adopted} pods that "
        f"prometheus-operator created to 15 days. Set spec.version to v{adopted} and add an annotation to "
        "spec.podMetadata.annotations. Lower the version after all pods have restarted",
    )
