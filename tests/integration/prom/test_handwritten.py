"""Configuration that users write by hand, judged by the default releases. Others are tested in ../prom_releases."""

import json

import pytest

from tests.integration.prom.handwritten import alertmanager_disagreements, prometheus_disagreements
from tests.support.prom.large_monitors import large_monitor
from tests.support.prom.observations import EVERYTHING, Cluster, applied, pod_monitor, prometheus
from tests.support.prom.pod_checks import start_all, stateful_sets
from tests.support.prom.sandbox import sandbox
from tests.support.versions import ALERTMANAGER_VERSION, PROMETHEUS_VERSION
from tests.support.waiting import eventually

pytestmark = pytest.mark.timeout(1500)  # without a cache, the programs are built first


@pytest.mark.parametrize(
    ("compare", "version"),
    [
        (alertmanager_disagreements, ALERTMANAGER_VERSION),
        # Debian removes most kinds of service discovery.
        pytest.param(prometheus_disagreements, PROMETHEUS_VERSION, marks=pytest.mark.compiled),
    ],
)
def test_triad_publishes_exactly_what_the_tool_accepts(compare, version, tmp_path):
    wrong, refused = compare(version, 500, tmp_path)
    print(f"{version}: the tool refuses {refused} of 500, and triad disagrees on {len(wrong)}")
    assert not wrong, "\n\n".join(wrong)
    assert 100 < refused < 400


@pytest.mark.compiled
def test_prometheus_loads_a_configuration_that_needs_several_secrets(tmp_path):
    monitors = [pod_monitor(f"m{number}", [large_monitor(number)]) for number in range(12)]
    objects = applied(Cluster(prometheus(**EVERYTHING), *monitors).plan())
    sizes = [len(data) * 3 // 4 for item in objects if item["kind"] == "Secret" for data in item["data"].values()]
    assert max(sizes) < 1 << 20 < sum(sizes)
    with sandbox(stateful_sets(objects)[0], objects, tmp_path) as pod:
        start_all(pod)
        url = "http://127.0.0.1:9090/api/v1/scrape_pools"
        pools = eventually(lambda: json.loads(pod.get(url))["data"]["scrapePools"], seconds=60)
    assert sorted(pools) == sorted(f"podMonitor/default/m{number}/0" for number in range(12))
