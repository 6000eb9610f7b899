"""Check with promtool that Prometheus accepts the configuration generated from any selected resources.

An invalid resource must affect only its owner, so the tests combine resources at random.
"""

from __future__ import annotations

import re
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import msgspec
import pytest
from hypothesis import HealthCheck, Phase, event, given, settings
from hypothesis import strategies as st

from deploy.local.releases import binaries
from prom_operator.config.references import Reference
from prom_operator.config.version import parse
from prom_operator.server.selection.observe_references import ReferencedData
from tests.integration.prom import resources
from tests.integration.prom.mutations import mutated
from tests.parity.cases import Case
from tests.parity.ours import written
from tests.support.prom.observations import EVERYTHING, Cluster, applied, config_text, prometheus, resource
from tests.support.versions import PROMETHEUS_VERSION

pytestmark = pytest.mark.timeout(1500)  # without a cache, promtool is built first

SECRET_DATA = {"k": "c2VjcmV0"}
# No shrinking: promtool takes a tenth of a second, and its message names the line.
slow = settings(
    max_examples=60,
    deadline=None,
    phases=[Phase.explicit, Phase.reuse, Phase.generate],
    suppress_health_check=[HealthCheck.too_slow, HealthCheck.data_too_large],
)


@pytest.fixture(scope="session")
def promtool() -> str:
    return str(binaries("prometheus", PROMETHEUS_VERSION) / "promtool")


@pytest.fixture(scope="session")
def folder() -> Iterator[Path]:
    with tempfile.TemporaryDirectory() as name:
        yield Path(name)


def check(promtool: str, what: str, folder: Path, texts: list[str], *options: str) -> None:
    files = []
    for i, text in enumerate(texts):
        files.append(folder / f"{what}-{i}.yaml")
        files[-1].write_text(text, encoding="utf-8")
    done = subprocess.run([promtool, "check", what, "--lint=none", *options, *files], capture_output=True, text=True)
    # promtool also relabels static targets, once the file has loaded. A server only skips a target that is unusable.
    only_targets = re.fullmatch(r"(\s*FAILED: instance \d+ in group \d+: .*\n)+\s*", done.stderr)
    assert done.returncode == 0 or only_targets, f"{done.stdout}{done.stderr}\n{texts}"


def world(spec: dict[str, Any], manifests: list[dict[str, Any]]) -> Cluster:
    cluster = Cluster(prometheus(**{**EVERYTHING, **spec}), *manifests)
    cluster.secret_there("s")
    answer = msgspec.convert(
        {
            "metadata": {"name": "s", "namespace": "default", "uid": "uid-s", "resourceVersion": "1"},
            "data": SECRET_DATA,
        },
        ReferencedData,
    )
    cluster.cache.store([Reference("Secret", "default", "s", key) for key in ("k", "missing")], answer)
    return cluster


def versions(*candidates: str) -> st.SearchStrategy[str]:
    """Draw a version that is not newer than promtool, which would reject its fields."""
    return st.sampled_from([f"v{min(version, PROMETHEUS_VERSION, key=parse)}" for version in candidates])


def numbered(kind: str, specs: list[dict[str, Any]]) -> list[dict[str, Any]]:
    return [resource(kind, f"{kind.lower()}{i}", spec) for i, spec in enumerate(specs)]


@slow
@given(
    versions("3.5.0", "3.5.0", "2.55.0", "2.20.0"),
    st.lists(resources.monitor_specs("endpoints"), max_size=6),
    st.lists(resources.monitor_specs("podMetricsEndpoints"), max_size=4),
)
def test_any_monitors(
    promtool: str, folder: Path, version: str, services: list[dict[str, Any]], pods: list[dict[str, Any]]
) -> None:
    if version < "v3" <= f"v{PROMETHEUS_VERSION}":
        for spec in (*services, *pods):
            spec.pop("scrapeClassicHistograms", None)  # has a different name in 2.x, which promtool 3.x does not accept
    manifests = numbered("ServiceMonitor", services) + numbered("PodMonitor", pods)
    plan = world({"version": version}, manifests).plan()
    assert not plan.refused
    text = config_text(plan)
    event(f"jobs: {min(3, text.count('job_name:'))} or more")
    check(promtool, "config", folder, [text], "--syntax-only")


@slow
@given(resources.prometheus_fields, st.lists(resources.monitor_specs("endpoints"), max_size=3))
def test_any_prometheus(promtool: str, folder: Path, spec: dict[str, Any], services: list[dict[str, Any]]) -> None:
    plan = world({"version": f"v{PROMETHEUS_VERSION}", **spec}, numbered("ServiceMonitor", services)).plan()
    event("refused" if plan.refused else "taken")
    if not plan.refused:
        check(promtool, "config", folder, [config_text(plan)], "--syntax-only")


@pytest.mark.compiled  # Debian removes most kinds of service discovery
@slow
@given(mutated())
def test_any_mutated_parity_case(promtool: str, folder: Path, case: Case) -> None:
    """Covers every feature of the parity cases, with some values replaced."""
    (output,) = written(case).values()
    event("refused" if not output.configuration else "taken")
    if output.configuration:
        check(promtool, "config", folder, [output.configuration], "--syntax-only")


@slow
@given(versions("3.5.0", "2.55.0"), st.lists(resources.rule_specs, min_size=1, max_size=6), resources.words)
def test_any_rules(promtool: str, folder: Path, version: str, specs: list[dict[str, Any]], label: str) -> None:
    plan = world({"version": version, "enforcedNamespaceLabel": label}, numbered("PrometheusRule", specs)).plan()
    if plan.refused:
        return
    texts = [t for m in applied(plan) if m["kind"] == "ConfigMap" for t in m["data"].values()]
    event(f"files: {min(3, len(texts))} or more")
    if texts:
        check(promtool, "rules", folder, texts)
