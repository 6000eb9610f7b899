"""Split a configuration that is too large for one Secret across several.

Sources: prometheus-operator #4702, which reports the limit; Prometheus, "Configuration": scrape_config_files.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterator, Sequence

from msgspec.structs import replace

from common.sdk import Refused, SpecFinding, Version
from prom_operator.config.packing import MAX_SECRET_BYTES, compress, size_warning
from prom_operator.config.prometheus.fragment import ScrapeFragment
from prom_operator.config.yaml_text import dump_yaml

JOB_FILES_SINCE = (2, 43)
"""First version that supports `scrape_config_files`."""
JOB_FILE_COUNTS = (2, 4, 8, 16)
"""Allowed numbers of job files. They double because every change of the number restarts the pods."""

_UPGRADE = "Upgrade to Prometheus 2.43 or later, which can split it"
_SHRINK_MAIN = "Move additionalScrapeConfigs to ScrapeConfigs"
_SHRINK_JOBS = "Move some monitors to another Prometheus"

RenderConfig = Callable[[Sequence[ScrapeFragment]], str]
"""Renders the main file with the given jobs."""


def job_file(number: int) -> str:
    """Return the path of a job file in the container. Numbers start at 1."""
    return f"/etc/prometheus/config_out/jobs-{number}.yaml"


def split_config(
    render: RenderConfig, fragments: Sequence[ScrapeFragment], version: Version, in_use: int
) -> tuple[bytes, ...]:
    """Return the compressed main file, followed by any job files. Raises Refused if the configuration is too large.

    `in_use` is the current number of job files. They are kept until everything fits in half a Secret, so that adding
    and removing one monitor does not restart the pods each time.
    """
    divisible = version >= JOB_FILES_SINCE
    if divisible and in_use:
        divided = _split(render, fragments, in_use)
        if sum(map(len, divided)) > MAX_SECRET_BYTES // 2:
            return divided
    full = compress(render(fragments))
    if len(full) <= MAX_SECRET_BYTES:
        return (full,)
    if not divisible:
        raise _too_large("The configuration", len(full), _UPGRADE)
    return _split(render, fragments, 0)


def size_warnings(files: Sequence[bytes], version: Version) -> tuple[SpecFinding, ...]:
    """Return a warning if one of the files of `split_config` is near the limit, and further splitting cannot help."""
    main, *jobs = map(len, files)
    if version < JOB_FILES_SINCE:
        return size_warning(main, _UPGRADE)
    at_most = len(jobs) == JOB_FILE_COUNTS[-1]
    return size_warning(main if jobs else 0, _SHRINK_MAIN) or size_warning(max(jobs) if at_most else 0, _SHRINK_JOBS)


def _split(render: RenderConfig, fragments: Sequence[ScrapeFragment], min_count: int) -> tuple[bytes, ...]:
    rest = render([replace(item, text="") for item in fragments])  # keeps the job names reserved
    largest = 0
    for count in (c for c in JOB_FILE_COUNTS if c >= min_count):
        main = compress(rest + dump_yaml({"scrape_config_files": [job_file(n + 1) for n in range(count)]}))
        if len(main) > MAX_SECRET_BYTES:
            raise _too_large("The main configuration", len(main), _SHRINK_MAIN)
        files = [compress(text) for text in _job_texts(fragments, count)]
        largest = max(map(len, files))
        if largest <= MAX_SECRET_BYTES:
            return (main, *files)
    raise _too_large(f"One of {JOB_FILE_COUNTS[-1]} job files", largest, _SHRINK_JOBS)


def _job_texts(fragments: Sequence[ScrapeFragment], count: int) -> Iterator[str]:
    """Assign each monitor to a file by a hash of its name.

    Secrets reach a pod one at a time, so a job that moved would briefly be missing or, which Prometheus rejects,
    duplicated.
    """
    texts: list[list[str]] = [[] for _ in range(count)]
    for item in fragments:
        if item.jobs:
            texts[hashlib.sha256(item.jobs[0].encode()).digest()[0] % count].append(item.text)
    return ("".join(["scrape_configs:\n", *jobs]) if jobs else "scrape_configs: []\n" for jobs in texts)


def _too_large(what: str, size: int, advice: str) -> Refused:
    message = f"{what} is {size} bytes compressed, but a Secret holds at most {MAX_SECRET_BYTES}. {advice}."
    return Refused("ConfigurationTooLarge", message)
