"""Command-line flags that default to an environment variable, such as --controller-id to TRIAD_CONTROLLER_ID."""

from __future__ import annotations

import argparse
import os
from collections.abc import Callable


def flag_variable(name: str) -> str:
    """Return the environment variable of a flag."""
    return f"TRIAD_{name.upper().replace('-', '_')}"


def add_flag(
    group: argparse._ActionsContainer,
    name: str,
    metavar: str,
    summary: str,
    parse: Callable[[str], object] = str,
    default: str = "",
) -> None:
    """Add a flag with a value. `parse` also converts the variable and the default."""
    value = os.environ.get(flag_variable(name)) or default
    group.add_argument(f"--{name}", type=parse, default=value, metavar=metavar, help=summary)


def add_switch(group: argparse._ActionsContainer, name: str, summary: str, *, default: bool = False) -> None:
    """Add a flag that is given as --name, --name=true or --name=false."""
    value = os.environ.get(flag_variable(name)) or str(default).lower()
    group.add_argument(f"--{name}", type=_boolean, default=value, nargs="?", const=True, metavar="BOOL", help=summary)


def _boolean(text: str) -> bool:
    if text.lower() not in ("true", "false", "1", "0"):
        raise argparse.ArgumentTypeError(f"{text!r} is not true or false")
    return text.lower() in ("true", "1")
