"""Recognizes the status that an earlier release wrote."""

from __future__ import annotations

from common.sdk import CustomResource
from common.sdk.control import SPEC_RECORDED


def has_status_of_0_1_0(resource: CustomResource) -> bool:
    """Whether 0.1.0 was the last to apply the spec. Later releases record a spec when they apply it."""
    return bool(resource.condition("ConfigurationComplete")) and not resource.condition(SPEC_RECORDED)
