"""A configuration that no Secret holds, divided over several.

Sources: prometheus-operator #4702, which fails there; Prometheus, "Configuration": scrape_config_files.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterator, Sequence

from msgspec.structs import replace

from common.control.plan import Refused
from common.workload.version import Version
from prom_operator.config.packing import MAX_SECRET_BYTES, compress
from prom_operator.config.prometheus.fragment import ScrapeFragment
from prom_operator.config.yaml_text import dump_yaml

JOB_FILES_SINCE = (2, 43)
"""The first release that reads scrape jobs from further files."""
JOB_FILE_COUNTS = (2, 4, 8, 16)
"""How many files of jobs there may be. They double, for each other number restarts the pods."""

RenderConfig = Callable[[Sequence[ScrapeFragment]], str]
"""The text of the main file with these jobs in it."""


def job_file(number: int) -> str:
    """Where the server reads a part; the first with jobs is 1."""
    return f"/etc/prometheus/config_out/jobs-{number}.yaml"


def split_config(
    written: RenderConfig, fragments: Sequence[ScrapeFragment], version: Version, in_use: int
) -> tuple[bytes, ...]:
    """gzip of the main file, then of each file of jobs, where it takes any. Raises Refused where nothing holds it.

    `in_use`: files of jobs so far. They stay until half a Secret would hold everything, or one monitor that comes and
    goes would restart the pods each time.
    """
    divisible = version >= JOB_FILES_SINCE
    if divisible and in_use:
        divided = _split(written, fragments, in_use)
        if sum(map(len, divided)) > MAX_SECRET_BYTES // 2:
            return divided
    full = compress(written(fragments))
    if len(full) <= MAX_SECRET_BYTES:
        return (full,)
    if not divisible:
        raise _too_large("the configuration", len(full), "from Prometheus 2.43 on it is divided over several")
    return _split(written, fragments, 0)


def _split(written: RenderConfig, fragments: Sequence[ScrapeFragment], least: int) -> tuple[bytes, ...]:
    rest = written([replace(item, text="") for item in fragments])  # their names stay taken
    largest = 0
    for count in (c for c in JOB_FILE_COUNTS if c >= least):
        main = compress(rest + dump_yaml({"scrape_config_files": [job_file(n + 1) for n in range(count)]}))
        if len(main) > MAX_SECRET_BYTES:
            raise _too_large("the configuration without monitors", len(main), "write additional jobs as ScrapeConfigs")
        files = [compress(text) for text in _job_texts(fragments, count)]
        largest = max(map(len, files))
        if largest <= MAX_SECRET_BYTES:
            return (main, *files)
    raise _too_large(
        f"one of {JOB_FILE_COUNTS[-1]} parts of the configuration",
        largest,
        "let another Prometheus select some of the monitors",
    )


def _job_texts(fragments: Sequence[ScrapeFragment], count: int) -> Iterator[str]:
    """A monitor's file follows from its name alone.

    Secrets reach a pod one by one: a job that moved would be in two files for a moment, which Prometheus refuses, or
    in none.
    """
    texts: list[list[str]] = [[] for _ in range(count)]
    for item in fragments:
        if item.jobs:
            texts[hashlib.sha256(item.jobs[0].encode()).digest()[0] % count].append(item.text)
    return ("".join(["scrape_configs:\n", *jobs]) if jobs else "scrape_configs: []\n" for jobs in texts)


def _too_large(what: str, size: int, advice: str) -> Refused:
    config = f"{what} has {size} bytes, compressed, and a Secret holds {MAX_SECRET_BYTES}: {advice}"
    return Refused("ConfigurationTooLarge", config)
