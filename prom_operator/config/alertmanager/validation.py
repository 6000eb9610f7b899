"""Validate the receivers, routes and time intervals of a base configuration or an AlertmanagerConfig.

After one error, Alertmanager keeps its previous configuration, and a restarted pod fails to start. Source:
Alertmanager, config/config.go.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from common.sdk import JsonMapping, Version
from prom_operator.config.alertmanager.integrations import check_integration
from prom_operator.config.errors import ConfigError


def check_receivers(
    receivers: Collection[JsonMapping], settings: JsonMapping, version: Version, path: str = "receivers"
) -> frozenset[str]:
    """Validate the receivers and return their names. `settings` is the global section, which supplies defaults."""
    names: set[str] = set()
    for i, receiver in enumerate(receivers):
        name = receiver.get("name")
        if not name or not isinstance(name, str):
            raise ConfigError.at("InvalidReceiver", f"{path}[{i}].name", "Required, but missing")
        if name in names:
            raise ConfigError.at("InvalidReceiver", f"{path}[{i}]", f"duplicate receiver name {name!r}")
        names.add(name)
        for integration, j, item in integrations(receiver):
            check_integration(integration, item, settings, version, f"{path}[{i}].{integration}[{j}]")
    return frozenset(names)


def integrations(receiver: JsonMapping) -> Iterator[tuple[str, int, JsonMapping]]:
    """Yield the kind, index and settings of each integration of a receiver."""
    for name, listed in receiver.items():
        if name.endswith("_configs"):
            for j, item in enumerate(listed or ()):
                yield name, j, item or {}


def check_intervals(intervals: Collection[JsonMapping], path: str) -> frozenset[str]:
    """Check that the time intervals have unique names, and return the names."""
    names = [item.get("name") for item in intervals]
    if not all(names) or len(set(names)) != len(names):
        raise ConfigError.at("InvalidTimeInterval", path, "each time interval requires a unique name")
    return frozenset(map(str, names))


def check_root_route(route: JsonMapping | None) -> JsonMapping:
    """Check that the root route has a receiver and matches every alert, and return it."""
    if not route or not route.get("receiver"):
        raise ConfigError.at("InvalidRoute", "route", "the root route requires a default receiver")
    for name in ("match", "match_re", "matchers", "mute_time_intervals", "active_time_intervals", "continue"):
        if route.get(name) and route[name] != [None]:
            raise ConfigError.at("InvalidRoute", f"route.{name}", "not allowed on the root route")
    return route


def check_route(
    route: JsonMapping, receivers: Collection[str], intervals: Collection[str], path: str = "route"
) -> None:
    """Check that every receiver and time interval used by a route or its children is defined."""
    receiver = route.get("receiver")
    if receiver and receiver not in receivers:
        raise ConfigError.at("InvalidRoute", f"{path}.receiver", f"undefined receiver {receiver!r}")
    for name in ("mute_time_intervals", "active_time_intervals"):
        for interval in route.get(name) or ():
            if interval not in intervals:
                raise ConfigError.at("InvalidRoute", f"{path}.{name}", f"undefined time interval {interval!r}")
    for i, child in enumerate(route.get("routes") or ()):
        check_route(child, receivers, intervals, f"{path}.routes[{i}]")
