"""Compare our verdicts on generated PromQL with those of a release's promtool and server."""

from __future__ import annotations

import http.client
import json
import os
import subprocess
import urllib.parse
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from common.workload.version import Version
from deploy.local.releases import binaries
from prom_operator.config.errors import ConfigError
from prom_operator.config.promql.functions import FUNCTIONS
from prom_operator.config.rule_files.expression import checked_expression
from prom_operator.config.yaml_text import dump_yaml
from tests.support.ports import free_port
from tests.support.prom.expressions import FLAGS, expressions
from tests.support.prom.promtool import promtool, rule_errors
from tests.support.servers import Process
from tests.support.waiting import eventually

SEED = int.from_bytes(os.urandom(4)) if os.environ.get("FUZZ") else 1
ENFORCED = {"name": "namespace", "type": "=", "value": "a"}


def ours(text: str, version: str, flags: Sequence[str], **enforced: str) -> str | ConfigError:
    try:
        return checked_expression(text, "rule", Version(*map(int, version.split("."))), frozenset(flags), enforced)
    except ConfigError as error:
        return error


def assert_same_verdicts(texts: list[str], errors: list[str | None], version: str, flags: Sequence[str]) -> None:
    results = ((text, error, ours(text, version, flags)) for text, error in zip(texts, errors, strict=True))
    different = [(text, error or result) for text, error, result in results if bool(error) == isinstance(result, str)]
    assert different == [], f"seed {SEED}"
    assert 0.35 < errors.count(None) / len(texts) < 0.65, "the verdicts are too one-sided for a meaningful test"


def assert_promtool_agrees(version: str, flags: Sequence[str], count: int) -> None:
    """Leave out the flags that only the server knows, such as promql-duration-expr in 3.5."""
    program = promtool(version)
    texts = expressions(SEED, count)
    flags = [flag for flag in flags if _promtool_knows(program, flag)]
    errors = rule_errors(program, [{"alert": "A", "expr": text} for text in texts], flags)
    assert_same_verdicts(texts, errors, version, flags)


def _promtool_knows(program: Path, flag: str) -> bool:
    command = [program, f"--enable-feature={flag}", "check", "rules", os.devnull]
    done = subprocess.run(command, env={"AWS_EC2_METADATA_DISABLED": "true"}, capture_output=True, check=True)
    return b"WARNING" not in done.stdout + done.stderr


def assert_server_agrees(version: str, count: int, folder: Path) -> None:
    """With all flags, the server gives our verdicts, and loads what we accept both as it is and restricted."""
    texts = expressions(SEED + 1, count)
    valid = [text for text in texts if isinstance(ours(text, version, FLAGS), str)]
    restricted = {text: new for text in valid if isinstance(new := ours(text, version, FLAGS, namespace="a"), str)}
    with _server(version, [*valid, *restricted.values()], folder) as server:
        errors = [_get(server, "format_query", query=text).get("error") for text in texts]
        assert_same_verdicts(texts, errors, version, FLAGS)
        if not version.startswith("2."):
            _assert_only_matchers_added(server, restricted)
        if functions := _get(server, "features").get("data", {}).get("promql_functions"):
            assert set(functions) <= set(FUNCTIONS)


def _assert_only_matchers_added(server: http.client.HTTPConnection, restricted: dict[str, str]) -> None:
    compared = 0
    for text, new in restricted.items():
        before, after = (_get(server, "parse_query", query=each).get("data") for each in (text, new))
        if before is None:  # the server cannot encode fill(NaN) as JSON
            continue
        assert all(ENFORCED in selector["matchers"] for selector in _selectors(after)), new
        for selector in [*_selectors(before), *_selectors(after)]:
            selector["matchers"] = [each for each in selector["matchers"] if each["name"] != ENFORCED["name"]]
        assert before == after, new
        compared += 1
    assert compared > 0.9 * len(restricted)


def _selectors(node: Any) -> Iterator[dict[str, Any]]:
    if isinstance(node, dict):
        if "matchers" in node:
            yield node
        node = list(node.values())
    for child in node if isinstance(node, list) else ():
        yield from _selectors(child)


@contextmanager
def _server(version: str, texts: list[str], folder: Path) -> Iterator[http.client.HTTPConnection]:
    """Run a server with a rule for each expression. It exits at startup if one is invalid."""
    rules = [{"alert": "A", "expr": text} for text in texts]
    (folder / "rules.yaml").write_text(dump_yaml({"groups": [{"name": "g", "interval": "1y", "rules": rules}]}))
    (folder / "prometheus.yaml").write_text("rule_files: [rules.yaml]\n")
    port = free_port()
    log = folder / "log"
    words = [
        str(binaries("prometheus", version) / "prometheus"),
        f"--config.file={folder / 'prometheus.yaml'}",
        f"--storage.tsdb.path={folder / 'data'}",
        f"--web.listen-address=127.0.0.1:{port}",
        f"--enable-feature={','.join(FLAGS)}",
    ]
    process = Process(words, port, log, {"AWS_EC2_METADATA_DISABLED": "true"})
    try:
        process.start()
        eventually(lambda: "Server is ready" in log.read_text(errors="replace"), log.read_bytes, 60)
        with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
            yield connection
    finally:
        process.stop()


def _get(server: http.client.HTTPConnection, endpoint: str, **parameters: str) -> dict[str, Any]:
    """Return the response, or nothing if this release lacks the endpoint."""
    server.request("GET", f"/api/v1/{endpoint}?{urllib.parse.urlencode(parameters)}")
    response = server.getresponse()
    body = response.read()
    return {} if response.status in (404, 405) else dict(json.loads(body))
