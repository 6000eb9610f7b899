"""What Alertmanager asks of a whole configuration: names that lead somewhere, each receiver complete.

It refuses the whole file for one mistake, and keeps the one before; a pod that starts anew then does not come up. So
the file is checked here as Alertmanager would, the user's own and each AlertmanagerConfig alike.
Source: Alertmanager, config/config.go.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from prom_operator.config.alertmanager.integrations import check_integration
from prom_operator.config.errors import ConfigError

Section = Mapping[str, Any]


def check_receivers(receivers: Collection[Section], settings: Section, path: str = "receivers") -> frozenset[str]:
    """Check each; their names. `settings` is the global section, where receivers find what they do not say."""
    names: set[str] = set()
    for i, receiver in enumerate(receivers):
        name = receiver.get("name")
        if not name or not isinstance(name, str):
            raise ConfigError("InvalidReceiver", f"{path}[{i}].name: Required, but missing")
        if name in names:
            raise ConfigError("InvalidReceiver", f"{path}[{i}]: the name {name!r} is taken")
        names.add(name)
        for integration, j, item in _integrations(receiver):
            check_integration(integration, item, settings, f"{path}[{i}].{integration}[{j}]")
    return frozenset(names)


def _integrations(receiver: Section) -> Iterator[tuple[str, int, Section]]:
    for name, listed in receiver.items():
        if name.endswith("_configs"):
            for j, item in enumerate(listed or ()):
                yield name, j, item or {}


def check_intervals(intervals: Collection[Section], path: str) -> frozenset[str]:
    """Their names."""
    names = [item.get("name") for item in intervals]
    if not all(names) or len(set(names)) != len(names):
        raise ConfigError("InvalidTimeInterval", f"{path}: each needs a name of its own")
    return frozenset(map(str, names))


def check_root_route(route: Section | None) -> Section:
    """The first route takes whatever no other took."""
    if not route or not route.get("receiver"):
        raise ConfigError("InvalidRoute", "route: needs a receiver for what no other route takes")
    for name in ("match", "match_re", "matchers", "mute_time_intervals", "active_time_intervals", "continue"):
        if route.get(name):
            raise ConfigError("InvalidRoute", f"route.{name}: the first route takes every alert, always")
    return route


def check_route(route: Section, receivers: Collection[str], intervals: Collection[str], path: str = "route") -> None:
    """Whatever it and those below it name is there."""
    receiver = route.get("receiver")
    if receiver and receiver not in receivers:
        raise ConfigError("InvalidRoute", f"{path}.receiver: there is no receiver {receiver!r}")
    for name in ("mute_time_intervals", "active_time_intervals"):
        for interval in route.get(name) or ():
            if interval not in intervals:
                raise ConfigError("InvalidRoute", f"{path}.{name}: there is no time interval {interval!r}")
    for i, child in enumerate(route.get("routes") or ()):
        check_route(child, receivers, intervals, f"{path}.routes[{i}]")
