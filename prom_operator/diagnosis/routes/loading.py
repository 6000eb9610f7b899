"""Whether the running pods have the route of an AlertmanagerConfig."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.sdk.control import Diagnosis, Link
from prom_operator.diagnosis.routes.configuration import Configuration
from prom_operator.diagnosis.routes.resource import Membership
from prom_operator.diagnosis.routes.tree import Route

LOADING = Link("Loading")


def diagnose_loading(member: Membership, route: Route, loaded: Mapping[str, Configuration]) -> Diagnosis:
    """Compare the generated `route` with the configuration of each pod. The API hides the settings of receivers."""
    lacking = [pod for pod, config in loaded.items() if not _has_route(config.route, route, is_base=member.is_base)]
    if not lacking:
        return LOADING.ok(f"{member.server} has loaded the route")
    is_outdated = any(route.receiver in loaded[pod].integrations for pod in lacking)
    state = "has an earlier version of the route" if is_outdated else "has not loaded it"
    why = f"triad why alertmanager/{member.server_name} -n {member.context.namespace}"
    problem = LOADING.failed if len(lacking) == len(loaded) and not is_outdated else LOADING.warning
    return problem(
        "RouteNotLoaded",
        f"{member.server} {state}, in pod {', '.join(lacking)}",
        f"An edit takes a few seconds to load. If this stays, run `{why}`.",
    )


def _has_route(root: Route, route: Route, *, is_base: bool) -> bool:
    if not is_base:
        return _sorted(route) in (_sorted(child) for child in root.children if child.receiver == route.receiver)
    prefix = "/".join(route.receiver.split("/")[:2])
    own = tuple(child for child in root.children if child.receiver.startswith(f"{prefix}/"))
    return _sorted(replace(root, children=own)) == _sorted(route)


def _sorted(route: Route) -> Route:
    """Alertmanager reorders the matchers."""
    return replace(route, matchers=tuple(sorted(route.matchers)), children=tuple(map(_sorted, route.children)))
