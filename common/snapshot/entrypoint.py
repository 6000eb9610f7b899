"""What the programs of Jobs have in common: how they end, what they say then, and how they are told of a bucket."""

from __future__ import annotations

import argparse
import faulthandler
import logging
import signal
from collections.abc import Callable, Collection
from pathlib import Path
from typing import Any

from common.control.logs import configure_logging
from common.snapshot.failure import Failure
from common.snapshot.s3 import BucketConfig

log = logging.getLogger(__name__)

EXIT_RETRYABLE = 1
"""Exit code after a failure that another try may not meet."""
EXIT_PERMANENT = 2
"""Exit code where only a person can help: the Job gives up at once."""
MAX_MESSAGE_LENGTH = 1500  # characters


class _Interrupted(BaseException):
    """The pod is to end."""


def run_job(
    work: Callable[[], bytes],
    failed: Callable[[str, str], bytes],
    permanent_reasons: Collection[str],
    termination_log: str,
) -> int:
    """Do the work, and leave what came of it as the container's termination message. Returns the exit code.

    `work` returns the message of a success, `failed` that of a reason and a sentence.
    """
    configure_logging("json", "info")
    faulthandler.enable()  # a crash of the interpreter leaves no message; the log then says where it was
    signal.signal(signal.SIGTERM, _interrupt)
    try:
        message, code = work(), 0
    except Failure as failure:
        log.error("It failed", extra={"reason": failure.reason, "error": failure.message})
        message = failed(failure.reason, failure.message[:MAX_MESSAGE_LENGTH])
        code = EXIT_PERMANENT if failure.reason in permanent_reasons else EXIT_RETRYABLE
    except _Interrupted:
        message, code = failed("Interrupted", "the pod was told to end"), EXIT_RETRYABLE
    except Exception as error:
        log.exception("It failed")
        message, code = failed("Unexpected", f"{type(error).__name__}: {error}"[:MAX_MESSAGE_LENGTH]), EXIT_RETRYABLE
    if termination_log:
        Path(termination_log).write_bytes(message)
    log.info("Done", extra={"outcome": message.decode()})
    return code


def add_termination_log_option(command: argparse.ArgumentParser) -> None:
    """Where the message goes."""
    command.add_argument("--termination-log", default="/dev/termination-log", metavar="FILE")


def add_bucket_options(command: argparse.ArgumentParser) -> None:
    """Which bucket."""
    command.add_argument("--bucket", required=True)
    command.add_argument("--s3-endpoint", default="", metavar="URL")
    command.add_argument("--region", default="")
    command.add_argument("--path-style", action="store_true")
    command.add_argument("--credentials", default="", metavar="FOLDER", help="the files of the destination's Secret")


def bucket_config_from(options: argparse.Namespace) -> BucketConfig:
    """The bucket that the options name."""
    return BucketConfig(
        bucket=options.bucket,
        endpoint=options.s3_endpoint,
        region=options.region,
        path_style=options.path_style,
        credentials=options.credentials,
    )


def _interrupt(*_: Any) -> None:
    raise _Interrupted
