"""What `doctor` and `support-bundle` need to know about an application, from `<operator>/cli/doctor.py`."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass

from common.cli.doctor.findings import Finding
from common.cli.doctor.permissions import Permission, permissions
from common.cli.doctor.survey import Namespace, Survey
from common.cli.features.application import Application
from common.resources.kind import CustomResource


@dataclass(frozen=True)
class Alerts:
    """What the shipped alerts need for a cluster, besides its operator's metrics and the rules of all applications."""

    rules: Sequence[str] = ()
    """The names of its PrometheusRules."""
    scraped_pods: Sequence[tuple[str, str]] = ()
    """Its pods that have any of these labels must be scraped."""
    generates_monitors: bool = False
    """Whether the operator creates PodMonitors for each cluster."""


@dataclass(frozen=True)
class Profile:
    """The value of `PROFILE` in that module."""

    secret_names: Callable[[CustomResource], Iterable[str]]
    """The Secrets that a cluster with a decoded spec needs. May raise Refused."""
    permissions: Sequence[Permission]
    """What the operator needs besides that which follows from its kinds and watches."""
    state_keys: frozenset[str] = frozenset()
    """The keys of its ConfigMaps that hold the operator's own state, and nothing that a user wrote."""
    checks: Mapping[str, Callable[[Namespace], Iterable[Finding]]] | None = None
    """Its own checks, by name."""
    shared_checks: Sequence[Callable[[Survey], Iterable[Finding]]] = ()
    """Its checks of the clusters of all applications. They also run if it is not installed."""
    alerts: Alerts = Alerts()


def profile_of(application: Application) -> Profile:
    """Import the profile of an application, or build it for one that has no `cli` package."""
    feature = application.feature("doctor")
    if application.registered is not None:
        return Profile(feature.secret_names, permissions("delete", *feature.DELETES))
    profile: Profile = feature.PROFILE
    return profile
