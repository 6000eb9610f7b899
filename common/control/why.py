"""The `why` command: one look at running clusters, with the operator's own eyes. It changes nothing."""

from __future__ import annotations

import argparse
import asyncio
import sys
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import asynccontextmanager

from common.control.bring_in import Intake
from common.control.carry_out import needed
from common.control.cli import own_namespace
from common.control.live import informers_of, live_world
from common.control.operator import Key, Operator, World
from common.control.plan import Plan
from common.control.show import complain, look, printed, write
from common.control.story import name_of, object_of
from common.kube.apply import Applier
from common.kube.client import Client
from common.kube.config import access_from
from common.kube.errors import ApiError
from common.kube.kubeconfig import ConfigError

LISTED_WITHIN = 30.0  # seconds; an informer whose list is refused tries again for ever
AS_WANTED = "nothing is to be done"


async def show_why(operator: Operator, options: argparse.Namespace) -> int:
    """Print what is seen of the named clusters, or of all there are. Returns 1 where one is missing or unreadable."""
    try:
        access = access_from(options.kubeconfig, getattr(options, "context", None))
        namespace = None if options.all_namespaces else options.namespace or own_namespace(access.namespace)
        async with Client(access) as client, _seen(operator, client, namespace) as world:
            plans = {key: await look(operator, key, world) for key in _keys(world, options.names)}
    except (ConfigError, ApiError, OSError, TimeoutError) as error:
        complain(operator, "Unreadable", str(error) or type(error).__name__)
        return 1
    if options.output == "text":
        sys.stdout.writelines(f"{line}\n" for key, plan in plans.items() for line in _told(operator, key, plan, world))
    else:
        write(printed(operator, plans, world), options.output)
    missing = sorted(set(options.names) - {key.name for key in plans})
    if missing or not plans:
        where = namespace or "any namespace"
        complain(operator, "NotFound", f"there is no {', '.join(missing) or 'resource of this operator'} in {where}")
        return 1
    return 0


def _keys(world: World, names: Sequence[str]) -> list[Key]:
    found = [resource for store in world.custom.values() for resource in store.all()]
    keys = (Key(r.kind.key, r.metadata.namespace, r.metadata.name) for r in found)
    return sorted(key for key in keys if not names or key.name in names)


@asynccontextmanager
async def _seen(operator: Operator, client: Client, namespace: str | None) -> AsyncIterator[World]:
    """The caches as the operator has them, filled once."""
    world = live_world(operator, client)
    informers = informers_of(operator, client, world, [namespace])
    tasks = [asyncio.create_task(informer.run()) for informer in informers]
    try:
        await Intake(world, operator.kinds, lambda _: None).sweep(client, [namespace])
        try:
            async with asyncio.timeout(LISTED_WITHIN):
                await asyncio.gather(*(informer.synced.wait() for informer in informers))
        except TimeoutError:
            late = ", ".join(i.watch.resource.plural for i in informers if not i.synced.is_set())
            raise TimeoutError(f"these could not be listed within {LISTED_WITHIN:g} s: {late}") from None
        yield world
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


def _told(operator: Operator, key: Key, plan: Plan, world: World) -> Iterator[str]:
    """A cluster in a few lines: how it is, what it waits for, and what comes next."""
    yield f"{key.kind.partition('.')[0]} {key.namespace}/{key.name}"
    yield from _lines("is", (f"{c.type} {c.status}, {c.reason}: {c.message}".rstrip(": ") for c in plan.conditions))
    yield from _lines("waits", (f"{reason.code}: {reason.message}" for reason in plan.reasons))
    steps = needed(plan.steps, Applier(None, operator.name, world.stores))
    next_ = [f"{name_of(step)} {object_of(step)}".rstrip() + f": {step.why}" for step in steps]
    yield from _lines("next", next_ or [AS_WANTED])


def _lines(heading: str, said: Iterator[str] | Sequence[str]) -> Iterator[str]:
    for number, line in enumerate(said):
        yield f"  {'' if number else heading:<6} {' '.join(line.split())}"
