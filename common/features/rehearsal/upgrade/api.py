"""The rehearsal settings of a cluster, and the annotations that stand in for them in another project's kind. Pure."""

from __future__ import annotations

from functools import lru_cache
from typing import Annotated

import msgspec

from common.control.annotations.values import parse_yaml
from common.features.rehearsal.api import RehearsalCheck, RehearsalOptions
from common.keys import user_keys
from common.resources.fields import doc
from common.resources.kind import CustomResource


class RehearsalSettings(RehearsalOptions, rename="camel", frozen=True, kw_only=True):
    """Whether and how the operator tries an upgrade on a disposable copy first."""

    before_upgrade: Annotated[
        bool, doc("Make a change of the version or image wait until its rehearsal has passed. Requires a backup.")
    ] = False


class _StrictSettings(RehearsalSettings, forbid_unknown_fields=True, frozen=True):
    """No schema rejects a misspelled field in an annotation."""


class _StrictCheck(RehearsalCheck, forbid_unknown_fields=True, frozen=True):
    """No schema rejects a misspelled field in an annotation."""


def read_settings(resource: CustomResource) -> RehearsalSettings | str:
    """Return the settings of a cluster, or a message about an invalid annotation."""
    if resource.kind.operations == "annotations":
        values = resource.metadata.annotations
        return _parse(values.get(user_keys.REHEARSAL, ""), values.get(user_keys.REHEARSAL_CHECK, ""))
    found = getattr(resource.spec, "rehearsal", None)  # an SDK application may use the name for something else
    return found if isinstance(found, RehearsalSettings) else RehearsalSettings()


def how_to_turn_off(resource: CustomResource) -> str:
    """Return the instruction that turns the option off."""
    if resource.kind.operations == "annotations":
        return f"remove the annotation {user_keys.REHEARSAL}"
    return "unset spec.rehearsal.beforeUpgrade"


def is_required(resource: CustomResource) -> bool:
    """Whether an upgrade needs a rehearsal. A mistake in the annotation must not let one through."""
    settings = read_settings(resource)
    if isinstance(settings, str):
        return user_keys.REHEARSAL in resource.metadata.annotations
    return settings.before_upgrade


@lru_cache(maxsize=64)
def _parse(settings_text: str, check_text: str) -> RehearsalSettings | str:
    """The check has an annotation of its own, because an admission policy can guard a key but not parse its value."""
    settings = parse_yaml(settings_text or "{}", _StrictSettings)
    if isinstance(settings, str):
        return f"Annotation {user_keys.REHEARSAL}: {settings} Use a value such as {{beforeUpgrade: true}}."
    if settings.check is not None:
        return f"Annotation {user_keys.REHEARSAL}: Move check to the annotation {user_keys.REHEARSAL_CHECK}."
    check = parse_yaml(check_text, _StrictCheck) if check_text else None
    if isinstance(check, str):
        return f"Annotation {user_keys.REHEARSAL_CHECK}: {check} Use a value such as {{image: example.com/check}}."
    fields = msgspec.structs.asdict(settings)
    fields["check"] = check
    return RehearsalSettings(**fields)
