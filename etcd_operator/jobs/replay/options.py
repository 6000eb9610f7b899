"""The command-line options that name the target of a point-in-time restore."""

from __future__ import annotations

import argparse


def add_target_options(command: argparse.ArgumentParser) -> None:
    """Add `--to-revision`, `--to-time`, `--to-latest` and `--timeline`."""
    to = command.add_mutually_exclusive_group()
    to.add_argument("--to-revision", type=int, metavar="N", help="replay the continuous backup up to this revision")
    to.add_argument("--to-time", default="", metavar="TIME", help="replay it up to this RFC 3339 time")
    to.add_argument("--to-latest", action="store_true", help="replay it to its end")
    command.add_argument("--timeline", default="", help="timeline to replay, if several contain the target")
