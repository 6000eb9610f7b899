"""What a cluster fills: the caches of an operator, and the informers that keep them."""

from __future__ import annotations

import os
from collections.abc import Sequence
from typing import Any

from common.control.operator import Operator, World
from common.kube.client import Client
from common.kube.informer import Informer
from common.kube.kubeconfig import ConfigError
from common.kube.lookup import Lookup
from common.kube.secrets import SecretValues
from common.workload.registry import Registry


def live_world(operator: Operator, client: Client) -> World:
    """Empty caches, with the ways to read what is not cached. Raises ConfigError."""
    world = World(operator.kinds, operator.watches, clock=client.now)
    world.secrets, world.lookup = SecretValues(client), Lookup(client)
    try:
        world.registry = Registry.from_environment(os.environ)
    except ValueError as error:
        raise ConfigError(str(error)) from None
    return world


def informers_of(
    operator: Operator, client: Client, world: World, namespaces: Sequence[str | None]
) -> list[Informer[Any]]:
    """One for each watch; they fill the caches once they run."""
    return [Informer(client, watch, namespaces, store=world.store(watch.resource)) for watch in operator.watches]
