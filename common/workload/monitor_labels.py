"""The labels by which a Prometheus selects the generated monitors. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from common.workload.metadata_keys import check_labels, why_reserved

VARIABLE = "TRIAD_MONITOR_LABELS"


def configured_monitor_labels(environment: Mapping[str, str]) -> dict[str, str]:
    """Read the operator's setting. Raises ValueError, naming the variable.

    Reserved keys are skipped, because the chart passes on the labels of its own monitors, which may have them.
    """
    pairs = [pair.partition("=") for pair in environment.get(VARIABLE, "").replace(",", " ").split()]
    if not all(equals for _, equals, _ in pairs):
        raise ValueError(f"{VARIABLE} must list labels, such as release=kube-prometheus-stack,team=platform")
    labels = without_reserved({key: value for key, _, value in pairs})
    try:
        check_labels(labels)
    except ValueError as error:
        raise ValueError(f"{VARIABLE}: {error}") from None
    return labels


def without_reserved(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the labels that may be copied to a generated object."""
    return {key: value for key, value in labels.items() if not why_reserved(key)}
