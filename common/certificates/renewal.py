"""Renews certificates from the caches alone, for a cluster whose observation fails."""

from __future__ import annotations

from collections.abc import Mapping

from common.certificates.observation import ObservedCertificates
from common.certificates.observe import observe_managed
from common.certificates.rules import renewal_steps
from common.certificates.spec import DesiredCertificates
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Step
from common.resources.kind import CustomResource


def due_renewals(
    key: Key, resource: CustomResource, desired: DesiredCertificates, labels: Mapping[str, str], world: World
) -> tuple[Step, ...]:
    """Return the renewals that are due. `labels` identify the Secrets of this cluster."""
    found = observe_managed(key, resource, desired, labels, world)
    return renewal_steps(desired, ObservedCertificates(authority=found.authority, leaves=found.leaves), world.now)
