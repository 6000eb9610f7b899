"""Generate durations, sizes, URLs and regular expressions from a seed, and compare our verdicts with promtool's."""

from __future__ import annotations

import os
import re
import subprocess
import tempfile
from collections.abc import Callable, Sequence
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

from deploy.local.releases import binaries
from prom_operator.config.syntax import duration_ms, parse_url, prometheus_go, regex_error, size_bytes
from prom_operator.config.version import parse
from prom_operator.config.yaml_text import dump_yaml
from tests.support.prom.templates import mutate

DURATIONS = (
    "0", "30s", "1h30m", "1y2w3d4h5m6s7ms", "500ms", "292y", "106751d", "15250w", "9223372036s854ms",
    "9223372036854ms", "000000000000000000001m", "0s",
)  # fmt: skip
SIZES = ("0", "7B", "10MB", "1GiB", "0.5KB", ".5TiB", "1.PB", "7.9EB", "7EiB", "1GB512MB", "1KiB1B", "+2MB", "0012KB")
URLS = (
    "http://proxy:3128", "https://me:p%40ss@example.com/a%20b?c={d}&e=%#f", "http://[::1]:80/", "//host/path", "a/b:c",
    "http://[fe80::1%25eth0]/", "http://[::ffff:1.2.3.4]", "mailto:a%b", "HTTP://bücher.example:65535/a b", "file:///a",
    "http://%c3%a9/", "socks5://$(HOST):/", "?a", "*",
)  # fmt: skip
PATTERNS = (
    "(.*)", r"([^:]+)(?::\d+)?;(\d+)", "a|b|", "(?i)go_.+", "(?i-s:a.)", "(?P<name>a)(?P<name>b)", "(?<name>a)",
    r"[\w-.]+", "[]a-c^]", "[[:alpha:][:^digit:]]", "a{2}b{3,}c{4,1000}?", "(a{10}){100}", "a{,2}", r"\Qa.*\E+",
    r"\x41\x{10FFFF}\101\0", r"\A\b\B\z", r"\pL\PN{900}", r"\p{Greek}", r"[\p{^Lu}\s]", r"\p{Letter}", r"\p{ascii}",
    r"\p{Old_Italic}", r"\p{Kawi}", r"\p{Lowercase_Letter}", r"\.\/\_\-", "a)|(b", "^*$+", "é+[α-ω]",
)  # fmt: skip
_ODD_HOST = re.compile(r"//(?:[^/]*@)?+[^/]*(?:[\[\]]|:[^/]*:)")
"""Go releases differ on stray brackets and colons in a host. We reject them for all."""


class Kind(NamedTuple):
    """A kind of value: valid examples, what mutations insert, a scrape job that uses one, and our verdict."""

    examples: Sequence[str]
    fragments: Sequence[str]
    job: Callable[[str], dict[str, Any]]
    accepts: Callable[[str, tuple[int, int]], bool]


KINDS = {
    "duration": Kind(
        DURATIONS,
        "0123456789ywdhms.-+ \n٣S",
        lambda text: {"file_sd_configs": [{"files": ["a.json"], "refresh_interval": text}]},
        lambda text, _: duration_ms(text) is not None,
    ),
    "size": Kind(
        SIZES,
        "0123456789.+ KMEiBbke٣",
        lambda text: {"body_size_limit": text},
        lambda text, _: size_bytes(text) is not None,
    ),
    "url": Kind(
        URLS,
        ':/?#[]@%2519af. \t\n\x7f\\{}<>"^|`é℀\u00a0',
        lambda text: {"proxy_url": text},
        lambda text, _: parse_url(text) is not None,
    ),
    "regex": Kind(
        PATTERNS,
        (*"()[]{}|*+?^$.-,:<>=!\\0189aipPxé_ \n", r"\C", r"\Q", r"\E", r"\Z", r"\d", "(?", "[:", ":]", "{2}"),
        lambda text: {"relabel_configs": [{"action": "keep", "regex": text}]},
        lambda text, go: regex_error(text, go) is None,
    ),
}


def values(kind: str, seed: int, count: int) -> list[str]:
    """Return the examples of a kind and mutations of them, `count` in all."""
    random = Random(seed)
    (examples, fragments, *_) = KINDS[kind]
    found = dict.fromkeys((*examples, "null", "~"))
    while len(found) < count:
        text = random.choice(examples)
        for _ in range(random.choice((1, 1, 2, 3))):
            text = mutate(random, text, fragments)
        found[text] = None
    return list(found)


def config_verdicts(program: Path, texts: Sequence[str]) -> list[bool]:
    """Return whether promtool accepts the syntax of each configuration file. It contacts nothing."""
    names = [str(i) for i in range(len(texts))]
    with tempfile.TemporaryDirectory() as folder:
        for name, text in zip(names, texts, strict=True):
            Path(folder, name).write_bytes(text.encode())
        command = [str(program), "check", "config", "--syntax-only", "--lint=none", *names]
        environment = {**os.environ, "AWS_EC2_METADATA_DISABLED": "true"}
        output = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, errors="replace")
    assert output.stdout.count("Checking ") == len(texts), output.stderr[-2000:]
    accepted = set(re.findall(r"SUCCESS: (\d+) is valid", output.stdout))
    return [name in accepted for name in names]


def _go_of(promtool: Path, release: str) -> tuple[int, int]:
    """Return the Go of the official release, unless this build has 1.27 or later, which accepts more scripts."""
    shown = subprocess.run([promtool, "--version"], check=True, capture_output=True, text=True)
    major, minor = re.search(r"go version: +go(\d+)\.(\d+)", shown.stdout + shown.stderr).groups()
    built_with = int(major), int(minor)
    return built_with if built_with >= (1, 27) else prometheus_go(parse(release))


def disagreements(release: str, kind: str, texts: Sequence[str]) -> list[tuple[str, bool]]:
    """Return each value that only one of us and the release's promtool accepts, and whether that is us."""
    promtool = binaries("prometheus", release) / "promtool"
    (_, _, job, accepts) = KINDS[kind]
    configs = [dump_yaml({"scrape_configs": [{"job_name": "j", **job(text)}]}) for text in texts]
    theirs = config_verdicts(promtool, configs)
    assert 0.1 < sum(theirs) / len(texts) < 0.9, "the verdicts are not balanced"
    go = _go_of(promtool, release)
    ours = (accepts(text, go) for text in texts)
    found = [(text, we) for text, we, they in zip(texts, ours, theirs, strict=True) if we != they]
    return [(text, we) for text, we in found if we or kind != "url" or not _ODD_HOST.search(text)]
