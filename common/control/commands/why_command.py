"""The read-only `why` command, which observes and analyzes live clusters as the operator does."""

from __future__ import annotations

import argparse
import asyncio
import sys
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import asynccontextmanager, suppress

import msgspec

from common.control.commands.plan_command import describe_plans, plan_for, print_error, write_output
from common.control.key import Key
from common.control.operator import Operator, World, resource_keys
from common.control.plan import Apply, Plan
from common.control.process.platform import platform_assigns_uids
from common.control.process.source import ResourceSource, create_informers, live_world
from common.control.reconcile.executor import needed_steps
from common.control.reporting.events import step_object, step_reason
from common.kube.apply import Applier
from common.kube.client import Client
from common.kube.config import load_client_config, operator_namespace
from common.kube.errors import ApiError, Forbidden
from common.kube.kubeconfig import ConfigError
from common.limits.errors import ResponseTooLarge

SYNC_TIMEOUT_SECONDS = 30.0  # an informer retries a forbidden list indefinitely
NO_STEPS = "Nothing to do"


async def show_why(operator: Operator, options: argparse.Namespace) -> int:
    """Print the plans of the named resources, or of all. Return exit code 1 if one is missing or unreadable."""
    names = options.names
    try:
        access = load_client_config(options.kubeconfig, getattr(options, "context", None))
        namespace = None if options.all_namespaces else options.namespace or operator_namespace(access.namespace)
        async with Client(access) as client, _synced_world(operator, client, namespace) as world:
            world.settings = getattr(options, "settings", None)
            applier = Applier(client, operator.name, world.stores)
            keys = [k for k in sorted(resource_keys(world, operator.kinds)) if not names or k.name in names]
            plans = {key: await _with_needed_steps(await plan_for(operator, key, world), applier) for key in keys}
    except (ConfigError, ApiError, OSError, ResponseTooLarge, TimeoutError) as error:
        print_error(operator, "Unreadable", str(error) or type(error).__name__)
        return 1
    if options.output == "text":
        for key, plan in plans.items():
            sys.stdout.writelines(f"{_escaped(line)}\n" for line in _summary(key, plan))
    else:
        write_output(describe_plans(operator, plans, world), options.output)
    missing = sorted(set(names) - {key.name for key in plans})
    if missing or not plans:
        what = ", ".join(missing) or "resources of this operator"
        where = f"namespace {namespace}" if namespace else "any namespace"
        print_error(operator, "NotFound", f"Cannot find {what} in {where}")
        return 1
    return 0


async def _with_needed_steps(plan: Plan, applier: Applier) -> Plan:
    """Drop the applies that would change nothing. Unwatched objects are in no cache, so they are read."""
    for step in plan.steps:
        if isinstance(step.action, Apply):
            with suppress(Forbidden):  # the step stays, since it may be needed
                await applier.refresh(step.action.object)
    return msgspec.structs.replace(plan, steps=needed_steps(plan.steps, applier))


@asynccontextmanager
async def _synced_world(operator: Operator, client: Client, namespace: str | None) -> AsyncIterator[World]:
    """Yield a World with the same caches as the operator's, once they are synced."""
    world = live_world(operator, client)
    world.assigns_uids = await platform_assigns_uids(client)
    informers = create_informers(operator, client, world, [namespace])
    tasks = [asyncio.create_task(informer.run()) for informer in informers]
    try:
        await ResourceSource(world, operator.kinds, lambda _: None).resync(client, [namespace])
        try:
            async with asyncio.timeout(SYNC_TIMEOUT_SECONDS):
                await asyncio.gather(*(informer.synced.wait() for informer in informers))
        except TimeoutError:
            late = ", ".join(i.watch.resource.plural for i in informers if not i.synced.is_set())
            raise TimeoutError(f"Cannot list {late} within {SYNC_TIMEOUT_SECONDS:g} s") from None
        yield world
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


def _summary(key: Key, plan: Plan) -> Iterator[str]:
    """Yield the text output for a resource: its conditions, wait reasons and next steps."""
    yield f"{key.kind.partition('.')[0]} {key.namespace}/{key.name}"
    conditions = (f"{c.type}={c.status}, {c.reason}: {c.message}".rstrip(": ") for c in plan.conditions)
    yield from _lines("Status:", conditions)
    yield from _lines("Waiting:", (f"{reason.code}: {reason.message}" for reason in plan.reasons))
    next_ = [f"{step_reason(step)} {step_object(step)}".rstrip() + f": {step.why}" for step in plan.steps]
    yield from _lines("Next:", next_ or [NO_STEPS])


def _lines(heading: str, lines: Iterator[str] | Sequence[str]) -> Iterator[str]:
    for number, line in enumerate(lines):
        yield f"  {'' if number else heading:<8} {' '.join(line.split())}"


def _escaped(line: str) -> str:
    """Messages quote pods and the application, whose text must not control the terminal."""
    return "".join(c if c.isprintable() else c.encode("unicode_escape").decode() for c in line)
