"""Judges a copy by its fingerprints and by the output of its containers. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator

import msgspec

from common.sdk import JsonMapping, format_names
from common.sdk.rehearsal import Comparison
from prom_operator.config.version import parse
from prom_operator.rehearsal.observation import Fingerprint

_PROMTOOL_ERROR = "FAILED:"
_SERVER_ERROR = re.compile(r'^(?:Error parsing|panic:|.*\blevel"?[=:]"?error).*', re.IGNORECASE | re.MULTILINE)


def compare(stored_before: JsonMapping, stored_after: JsonMapping) -> Comparison:
    """Fail if the edit has cost the copy samples, or a part of its configuration."""
    before = msgspec.convert(stored_before, Fingerprint)
    after = msgspec.convert(stored_after, Fingerprint)
    unchecked = tuple(_unchecked(before, after))
    if skipped := [f"{name} ({why})" for name, why in after.skipped.items() if name not in before.skipped]:
        return Comparison(False, f"After the edit, the configuration lacks {format_names(skipped, 3)}", unchecked)
    if field := before.hidden_by or after.hidden_by:
        return Comparison(None, f"The samples were not compared, because {field} blocks queries", unchecked)
    if loss := next(_losses(before, after), ""):
        return Comparison(False, loss, unchecked)
    samples = sum(count for shard in before.shards for count in shard.samples.values())
    if not samples:
        return Comparison(None, "The samples were not compared, because the queried windows have none", unchecked)
    names = {name for shard in before.shards for name in shard.samples}
    message = f"Each shard has as many metrics as before, and a spot check of {len(names)} finds all {samples} samples"
    return Comparison(True, message, unchecked)


def _losses(before: Fingerprint, after: Fingerprint) -> Iterator[str]:
    """A rule with a query offset can add samples to the restored time range, so only fewer are a difference."""
    for old, new in zip(before.shards, after.shards, strict=True):
        if not old.metrics:
            yield f"Shard {old.shard} returns no metrics for the time range of its snapshot"
        if new.metrics < old.metrics:
            yield f"Shard {old.shard} has {new.metrics} metrics after the edit, and had {old.metrics}"
        for name, count in old.samples.items():
            if new.samples[name] < count:
                yield f"Shard {old.shard} returns {new.samples[name]} of {count} samples of {name} after the edit"


def _unchecked(before: Fingerprint, after: Fingerprint) -> Iterator[str]:
    if skipped := [name for name in after.skipped if name in before.skipped]:
        yield f"Invalid both before and after the edit, and so not loaded: {format_names(skipped)}"
    for running in sorted({shard.version for shard in after.shards}):
        if parse(running) != parse(after.version):
            yield f"The image has Prometheus {running}, so {after.version} from spec.version was not run"


def server_error(output: str) -> str:
    """Return promtool's verdict, or else the errors in the server's log."""
    if _PROMTOOL_ERROR in output:
        return " ".join(output.partition(_PROMTOOL_ERROR)[2].split())
    return " ".join(_SERVER_ERROR.findall(output))
