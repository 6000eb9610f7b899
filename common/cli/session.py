"""kubectl's connection flags, and the session that a command gets from them."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import cached_property
from typing import TYPE_CHECKING, Any

import click

from common.cli.suggestions import CONTEXT_NAME, NAMESPACE_NAME

if TYPE_CHECKING:
    from common.cli.api import Api
    from common.kube.config import ClientConfig


DEFAULT_TIMEOUT_SECONDS = 30.0
_SECONDS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600, "d": 86400}
_NAMESPACE = re.compile(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")


class Session:
    """The cluster and namespace that the flags select. The kubeconfig is read on first use."""

    def __init__(self) -> None:
        self.flags: dict[str, Any] = {}

    @cached_property
    def access(self) -> ClientConfig:
        """The connection settings. Raises ConfigError."""
        from common.cli.api import environment_proxy
        from common.kube.config import load_client_config

        access = load_client_config(self.flags.get("kubeconfig"), self.flags.get("context"))
        access.user = self.flags.get("as") or access.user
        access.groups = self.flags.get("as_group") or access.groups
        access.proxy = access.proxy or environment_proxy(access.server)
        return access

    @cached_property
    def api(self) -> Api:
        """The client for the API server."""
        from common.cli.api import Api

        return Api(self.access, self.flags.get("request_timeout", DEFAULT_TIMEOUT_SECONDS) or None)

    @property
    def namespace(self) -> str:
        """The namespace of -n, or else of the context."""
        return str(self.flags.get("namespace") or self.access.namespace)

    @property
    def scope(self) -> str | None:
        """The namespace to list, or None with -A."""
        return None if self.flags.get("all_namespaces") else self.namespace

    def close(self) -> None:
        """Close the connections, if any were opened."""
        if "api" in vars(self):
            self.api.close()


class Duration(click.ParamType[float]):
    """A duration in Go's syntax, or in days, converted to seconds."""

    name = "duration"

    def convert(self, value: object, param: click.Parameter | None, ctx: click.Context | None) -> float:
        """Parse a value such as `90s` or `1h30m`. A bare number is seconds."""
        text = f"{value}s" if re.fullmatch(r"[0-9.]+", str(value)) else str(value)
        parts = re.findall(r"([0-9]{1,9}(?:\.[0-9]+)?)(ms|s|m|h|d)", text)
        if not parts or "".join(map("".join, parts)) != text:
            self.fail(f"{value!r} is not a duration such as 30s, 5m or 1h30m", param, ctx)
        return sum(float(number) * _SECONDS[unit] for number, unit in parts)


def _remember(context: click.Context, parameter: click.Parameter, value: object) -> None:
    if parameter.name == "namespace" and value and not _NAMESPACE.fullmatch(str(value)):
        raise click.BadParameter(f"{value!r} is not a namespace name such as team-a")
    if value not in (None, ()) and value is not False:
        context.ensure_object(Session).flags[str(parameter.name)] = value


def _flag[F: Callable[..., object]](*names: str, **settings: Any) -> Callable[[F], F]:
    return click.option(*names, expose_value=False, callback=_remember, **settings)


def connection_flags[F: Callable[..., object]](command: F) -> F:
    """Add the flags that select a cluster, which are accepted before and after the name of a command."""
    for flag in (
        _flag("--request-timeout", type=Duration(), help="Timeout of one request; 0 for none. Default: 30s."),
        _flag("--as-group", multiple=True, metavar="GROUP", help="Group to impersonate. Can be repeated."),
        _flag("--as", metavar="USER", help="User to impersonate."),
        _flag("--kubeconfig", type=click.Path(), help="Kubeconfig file. Default: $KUBECONFIG or ~/.kube/config."),
        _flag("--context", type=CONTEXT_NAME, metavar="NAME", help="Kubeconfig context. Default: current-context."),
        _flag(
            "-n", "--namespace", type=NAMESPACE_NAME, metavar="NAME", help="Namespace. Default: that of the context."
        ),
    ):
        command = flag(command)
    return command


def with_session[F: Callable[..., object]](command: F) -> Callable[..., object]:
    """Add the connection flags to a command, and pass it the Session as its first argument."""
    return connection_flags(click.make_pass_decorator(Session, ensure=True)(command))


all_namespaces_flag = _flag("-A", "--all-namespaces", is_flag=True, help="Use all namespaces.")
"""Adds -A, which `Session.scope` reflects."""
output_flag = click.option("-o", "--output", type=click.Choice(("json", "yaml")), help="Print data instead of text.")
"""Adds -o, passed as `output`. It is None for text."""
