"""Parameter types that complete names from the cluster and the kubeconfig."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any, Protocol

import click
from click.shell_completion import CompletionItem

if TYPE_CHECKING:
    from common.cli.api import Api

TIMEOUT_SECONDS = 3.0  # the shell waits meanwhile


class Session(Protocol):
    """What suggestions need of the session, whose own flags use them."""

    flags: dict[str, Any]

    @property
    def api(self) -> Api:
        """The client for the API server."""

    @property
    def namespace(self) -> str:
        """The selected namespace."""


class Suggesting(click.types.StringParamType):
    """Any text, with suggestions. A failure gives none, since an error would garble the command line."""

    def __init__(self, suggest: Callable[[Session], Iterable[str]]) -> None:
        self._suggest = suggest

    def shell_complete(self, ctx: click.Context, param: click.Parameter, incomplete: str) -> list[CompletionItem]:
        """Return the suggestions that start with what was typed."""
        ctx.obj.flags.setdefault("request_timeout", TIMEOUT_SECONDS)
        try:
            found = sorted(set(self._suggest(ctx.obj)))
        except Exception:
            return []
        matching = (text for text in found if text.startswith(incomplete) and text.isprintable())
        return [CompletionItem(text) for text in matching]


def _clusters(session: Session) -> Iterable[str]:
    from common.cli.clusters import list_clusters

    for cluster in list_clusters(session.api, session.namespace).clusters:
        yield from (cluster.name, str(cluster))


def _clusters_and_rehearsals(session: Session) -> Iterable[str]:
    from common.cli.applications import applications
    from common.kube.errors import Forbidden

    yield from _clusters(session)
    for kind in filter(None, (application.rehearsal for application in applications())):
        with suppress(Forbidden):
            for found in session.api.list_(kind.resource, session.namespace):
                yield f"rehearsal/{found['metadata']['name']}"


def _namespaces(session: Session) -> Iterable[str]:
    from common.kube.resource import NAMESPACE

    return (found["metadata"]["name"] for found in session.api.list_(NAMESPACE, None))


def _contexts(session: Session) -> Iterable[str]:
    from common.kube.kubeconfig import load

    files = session.flags.get("kubeconfig") or os.environ.get("KUBECONFIG") or "~/.kube/config"
    return load([Path(file).expanduser() for file in files.split(os.pathsep) if file], "").contexts


CLUSTER_NAME, NAMESPACE_NAME, CONTEXT_NAME = map(Suggesting, (_clusters, _namespaces, _contexts))
CLUSTER_OR_REHEARSAL = Suggesting(_clusters_and_rehearsals)
