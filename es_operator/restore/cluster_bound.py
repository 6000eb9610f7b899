"""What a recovered cluster or a copy does not get from its original: it acts on the outside, or belongs there."""

from __future__ import annotations

from es_operator.api.copy_spec import EXPORTER_SETTINGS, IDENTITY_SETTINGS, OUTBOUND_SETTINGS
from es_operator.settings.observation import ALLOCATION_SETTING, MINIMUM_MASTERS_SETTING
from es_operator.settings.restrictions import BLOCK_SETTINGS

CONNECTING = (*IDENTITY_SETTINGS, *OUTBOUND_SETTINGS, EXPORTER_SETTINGS)
"""Prefixes of the settings with which a node joins another cluster, connects to one, or writes to another system."""
_NODE_FILTERS = tuple(f"cluster.routing.allocation.{kind}." for kind in ("exclude", "include", "require"))
SIZE_DEPENDENT = (
    "cluster.routing.allocation.awareness.",
    "cluster.routing.allocation.total_",
    "gateway.expected_",
    "gateway.recover_after_",
    *_NODE_FILTERS,
)
_MOMENTARY = (ALLOCATION_SETTING, MINIMUM_MASTERS_SETTING, *BLOCK_SETTINGS.values())
_ARCHIVED = "archived."
"""The prefix that a server gives to settings that it does not know. They make it reject every change of a setting."""
ACTING_FEATURES = ("watcher",)
"""The feature states whose jobs call other systems as soon as a shard has started."""
ACTING_INDICES = (
    ".watches*",
    ".triggered_watches*",
    ".opendistro-alerting-config",
    ".opendistro-reports-definitions",
    ".replication-metadata-store",
)
"""The same for the versions without feature states: watches, monitors, scheduled reports and replication."""


def is_carried_over(persistent_setting: str) -> bool:
    """Whether a new cluster gets a persistent setting of the original."""
    return not persistent_setting.startswith((*CONNECTING, *SIZE_DEPENDENT, *_MOMENTARY, _ARCHIVED))
