"""What the operator skips for the new version fails a rehearsal. tests/integration/prom_releases has the queries."""

import asyncio
from functools import partial

from prom_operator.prometheus.observe import observe
from prom_operator.rehearsal.observe_fingerprint import fingerprint
from prom_operator.rehearsal.rules import compare
from tests.support.prom.observations import rules
from tests.support.prom.rehearsal import Rehearsed


def upgrade(cluster):
    def read(before):
        return asyncio.run(fingerprint(partial(observe, cache=cluster.cache), cluster.server(), before, cluster.world))

    cluster.start()
    before = read(None)
    cluster.copy({"version": "v3.14.0"})
    return compare(before, read(before))


def test_a_rule_that_only_the_new_version_rejects():
    rule = rules("smooth", {"record": "r", "expr": "holt_winters(up[1h], 0.5, 0.5)"})
    found = upgrade(Rehearsed(rule, version="v2.53.3", ruleSelector={}, listenLocal=True))
    assert found.matches is False
    assert "PrometheusRule default/smooth" in found.message
    assert "holt_winters" in found.message


def test_an_additional_job_that_only_the_new_version_rejects():
    cluster = Rehearsed(version="v2.53.3", additionalScrapeConfigs={"name": "more", "key": "jobs"}, listenLocal=True)
    cluster.secret("more", jobs="- {job_name: old, scrape_classic_histograms: true}")
    found = upgrade(cluster)
    assert found.matches is False
    assert "scrape_classic_histograms" in found.message
