"""Structured logging: constant messages with key-value pairs, as JSON or text."""

from __future__ import annotations

import json
import logging
import sys
from typing import Literal

from common.text import timestamp

_STANDARD = frozenset(vars(logging.makeLogRecord({}))) | {"message", "asctime", "taskName", "settings"}


class KeyValueFormatter(logging.Formatter):
    """Formats a record and its extra fields as text or as one JSON object per line."""

    def __init__(self, style: Literal["json", "text"]) -> None:
        super().__init__()
        self._json = style == "json"

    def format(self, record: logging.LogRecord) -> str:
        """Format a record. In JSON, a traceback stays on the same line."""
        extra = {k: v for k, v in vars(record).items() if k not in _STANDARD and not k.startswith("k8s_")}
        if record.exc_info and record.exc_info[0] is not None:
            extra["traceback"] = self.formatException(record.exc_info)
        head: dict[str, object] = {
            "ts": f"{timestamp(record.created)[:-1]}.{int(record.msecs):03d}Z",
            "level": record.levelname.lower(),
            "logger": record.name,
            "msg": record.getMessage(),
        }
        if self._json:
            return json.dumps(head | extra, default=str)
        values = " ".join(f"{k}={v!s}" if k == "traceback" else f"{k}={v!r}" for k, v in extra.items())
        return f"{head['ts']} {head['level']:<7} {head['logger']}: {head['msg']} {values}".rstrip()


def configure_logging(style: Literal["json", "text"], level: str) -> None:
    """Log to stderr. Libraries log only warnings and errors unless the level is debug."""
    handler = logging.StreamHandler(sys.stderr)
    handler.setFormatter(KeyValueFormatter(style))
    root = logging.getLogger()
    root.handlers[:] = [handler]
    root.setLevel(level.upper())
    if level.upper() != "DEBUG":
        for name in ("kopf", "aiohttp.access", "asyncio"):
            logging.getLogger(name).setLevel(logging.WARNING)
