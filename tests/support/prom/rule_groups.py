"""Generate rule groups with awkward names and values, and ask promtool and real servers about the files."""

from __future__ import annotations

import json
import urllib.request
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from random import Random
from typing import Any

import msgspec

from common.workload.version import Version
from deploy.install.waiting import State, eventually
from deploy.local.releases import binaries
from prom_operator.api.rules import PrometheusRuleSpec
from prom_operator.config.rule_files.generate import SelectedRule, rule_file
from prom_operator.config.yaml_text import dump_yaml
from tests.support.ports import free_port
from tests.support.prom.promtool import file_errors
from tests.support.servers import Process

WORDS = (
    "a", "a_b", "a:b", "a.b", "1a", "__name__", "__a", "null", "Null", "~", "<<", "=", "y", "No", "true",
    "1", "007", "1e3", "0x1f", "0o7", "1_000", ".inf", "1:30", "5m", "2026-01-01", "---", "...", "- ", "? ",
    ": ", " #", "&a", "*a", "!!str", "|", ">", "%", "@", "'", '"', "\\", "{", "}", "$(A)", " ",
    "  ", "\t", "\n", "\n", "\r", "\0", "\x1b", "\x7f", "\x85", "\u00a0", "\u2028", "\u2029", "\ufeff",
    "\ufffe", "\ufffd", "é", "😀", "\U0010ffff", "a long line " * 9,
)  # fmt: skip
DURATIONS = ("0", "0s", "5m", "1h30m", "292y", "293y")


def text(random: Random) -> str:
    """Return a string that YAML could misread, without a template action."""
    return "".join(random.choices(WORDS, k=random.choice((1, 1, 2, 3, 5)))).replace("{", "{ ")


def groups(seed: int, count: int, version: Version) -> list[dict[str, Any]]:
    """Return valid and invalid groups of one rule, with only the fields that the version has."""
    random = Random(seed)

    def name() -> str:
        return random.choice(("a", "b", "c_d", "e", "f", "")) if random.random() < 0.7 else text(random)

    def some(probability: float, **fields: Any) -> dict[str, Any]:
        return {field: value for field, value in fields.items() if random.random() < probability}

    def group() -> dict[str, Any]:
        labels = {name(): text(random)}
        duration = random.choice(DURATIONS)
        rule = {random.choice(("alert", "record")): name(), "expr": "up"} | some(0.03, alert="A", record="a")
        rule |= some(0.3, labels=labels, annotations={name(): text(random)}, keep_firing_for=duration)
        rule |= some(0.3, **{"for": random.choice(DURATIONS)})
        newer = some(0.2, labels={name(): "{{ broken"}, query_offset=duration) if version >= (3, 0) else {}
        limit = random.choice((0, 5, -1, 2**40, 2**63))
        return {"name": text(random), "rules": [rule], **some(0.2, interval=duration, limit=limit), **newer}

    return [group() for _ in range(count)]


def render(group: dict[str, Any], version: Version, **options: Any) -> str | None:
    """Return our rule file for a group, or None if we skip it."""
    spec = msgspec.convert({"groups": [group]}, PrometheusRuleSpec)
    result = rule_file(SelectedRule("default", "r", "u", spec), version, "", **options)
    return result if isinstance(result, str) else None


def disagreements(version: Version, seed: int, count: int) -> list[tuple[dict[str, Any], str | None]]:
    """Return each group that we skip although promtool accepts it, or whose file promtool rejects."""
    cases = groups(seed, count, version)
    ours = [render(group, version) for group in cases]
    files = [file or dump_yaml({"groups": [group]}) for file, group in zip(ours, cases, strict=True)]
    theirs = file_errors(binaries("prometheus", str(version)) / "promtool", files)
    assert 0.2 < theirs.count(None) / count < 0.8, "the verdicts are not balanced"
    return [(case, error) for case, file, error in zip(cases, ours, theirs, strict=True) if bool(file) == bool(error)]


@contextmanager
def serving(application: str, release: str, folder: Path, settings: dict[str, str] | None = None) -> Iterator[str]:
    """Run Prometheus or Thanos Ruler on loopback, with the rule files `folder/*.rules`. Yields its URL."""
    port = free_port()
    pattern = f"{folder}/*.rules"
    config = folder / "prometheus.yaml"
    config.write_text(dump_yaml({"global": {"evaluation_interval": "1y", **(settings or {})}, "rule_files": [pattern]}))
    flags = {
        "prometheus": [
            f"--config.file={config}", f"--storage.tsdb.path={folder}/data", f"--web.listen-address=127.0.0.1:{port}",
            "--web.enable-lifecycle",
        ],
        "thanos": [
            "rule", f"--rule-file={pattern}", f"--data-dir={folder}/data", f"--http-address=127.0.0.1:{port}",
            f"--grpc-address=127.0.0.1:{free_port()}", f"--query=127.0.0.1:{port}", "--eval-interval=8760h",
        ],
    }[application]  # fmt: skip
    command = [str(binaries(application, release) / application), *flags]
    server = Process(command, port, folder / "server.log", {"AWS_EC2_METADATA_DISABLED": "true"})
    try:
        server.start()
        eventually(lambda: State(_succeeds(f"http://127.0.0.1:{port}/-/ready"), "not ready"), 60, "the server")
        yield f"http://127.0.0.1:{port}"
    finally:
        server.stop()


def _succeeds(url: str, body: bytes | None = None) -> bool:
    try:
        urllib.request.urlopen(url, body, timeout=60).close()
    except OSError:
        return False
    return True


def reloads(url: str, folder: Path, files: Sequence[str]) -> bool:
    """Replace the rule files of a server, and return whether it loads them."""
    for old in folder.glob("*.rules"):
        old.unlink()
    for i, file in enumerate(files):
        (folder / f"{i:05}.rules").write_bytes(file.encode())
    return _succeeds(f"{url}/-/reload", b"")


def assert_text_is_unchanged(application: str, release: str, version: Version, folder: Path, count: int) -> None:
    """Check that a server loads every name and value as it was written. `version` is that of its Prometheus code."""
    random = Random(1)
    texts = dict.fromkeys((*WORDS, *(text(random) for _ in range(count))))

    def group(each: str) -> dict[str, Any]:
        name = each if version >= (3, 0) and (each, application) != ("<<", "thanos") else "a"
        return {"name": each, "rules": [{"alert": each, "expr": " \n up\n", "annotations": {name: each}}]}

    cases = [group(each) for each in texts]
    files = [render(case, version, thanos=application == "thanos") or "skipped" for case in cases]
    with serving(application, release, folder) as url:
        assert reloads(url, folder, files), (folder / "server.log").read_text()[-2000:]
        with urllib.request.urlopen(f"{url}/api/v1/rules", timeout=60) as answer:
            loaded = sorted(json.load(answer)["data"]["groups"], key=lambda group: Path(group["file"]).name)
    found = [(group["name"], group["rules"][0]["name"], group["rules"][0]["annotations"]) for group in loaded]
    assert found == [(case["name"], case["name"], case["rules"][0]["annotations"]) for case in cases]
