"""Ask a real promtool for its verdict on each of many rules, or have it create blocks."""

from __future__ import annotations

import os
import re
import subprocess
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from deploy.local.releases import binaries
from prom_operator.config.yaml_text import dump_yaml
from tests.support.versions import PROMETHEUS_VERSION

FILES_PER_CALL = 5000
_ACCEPTED = re.compile(r"Checking (\d+)\n  SUCCESS")  # may follow a warning on the same line


def promtool(version: str = PROMETHEUS_VERSION) -> Path:
    """Return the promtool of a Prometheus release. Without a cache, building it takes minutes."""
    return binaries("prometheus", version) / "promtool"


def create_blocks(data: Path, samples: Iterable[str]) -> None:
    """Write real blocks to a TSDB directory. A sample is a line such as `up 1 1767225600`."""
    with tempfile.NamedTemporaryFile("w") as file:
        file.writelines(f"{sample}\n" for sample in samples)
        file.write("# EOF\n")
        file.flush()
        command = [promtool(), "tsdb", "create-blocks-from", "openmetrics", file.name, data]
        subprocess.run(command, check=True, capture_output=True)


def rule_errors(program: Path, rules: Iterable[Mapping[str, Any]], features: Iterable[str] = ()) -> list[str | None]:
    """Return promtool's error for each rule, such as `{"alert": "A", "expr": "up"}`, or None if it is valid."""
    texts = [dump_yaml({"groups": [{"name": "g", "rules": [dict(rule)]}]}) for rule in rules]
    return file_errors(program, texts, features)


def file_errors(program: Path, texts: Sequence[str], features: Iterable[str] = ()) -> list[str | None]:
    """Return promtool's error for each rule file, or None if it is valid."""
    command = [str(program), *(f"--enable-feature={name}" for name in features), "check", "rules", "--lint=none"]
    batches = (texts[start : start + FILES_PER_CALL] for start in range(0, len(texts), FILES_PER_CALL))
    return [error for batch in batches for error in _check(command, batch)]


def _check(command: list[str], texts: Sequence[str]) -> list[str | None]:
    names = [str(i) for i in range(len(texts))]
    with tempfile.TemporaryDirectory() as folder:
        for name, text in zip(names, texts, strict=True):
            Path(folder, name).write_bytes(text.encode())
        environment = {**os.environ, "AWS_EC2_METADATA_DISABLED": "true"}
        done = subprocess.run([*command, *names], cwd=folder, env=environment, capture_output=True, check=False)
    output = done.stdout.decode(errors="replace")
    log = done.stderr.decode(errors="replace")
    accepted = set(_ACCEPTED.findall(output))
    rejected = [name for name in names if name not in accepted]
    errors = log.split("  FAILED:\n")[1:]
    assert len(errors) == len(rejected), f"promtool did not check every file:\n{output[-200:]}\n{log[-2000:]}"
    by_name = dict(zip(rejected, map(str.strip, errors), strict=True))
    return [by_name.get(name) for name in names]
