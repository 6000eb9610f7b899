"""The words for events that happen in every application."""

from __future__ import annotations

from common.control.plan import Step
from common.control.reporting.events import step_reason

HIBERNATION_NOTE = "The cluster is unavailable until it is resumed. Its PVCs are kept, and its schedules are suspended."


def unknown_effect(step: Step) -> str:
    """Return the `unknown` entry for a step that a forecast does not know."""
    return f"The effects of the step {step_reason(step)} are not known: {step.why}"
