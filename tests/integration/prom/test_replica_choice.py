"""The histories of real Prometheus servers are measured with their gaps."""

import time
from contextlib import ExitStack

import pytest

from common.features.backups.programs.entrypoint import retry_failures
from prom_operator.backup.jobs.replica_choice import read_histories
from prom_operator.client.replica import PrometheusClient
from tests.integration.prom.loopback import Prometheus
from tests.support.prom.promtool import create_blocks

LOOKBACK_MINUTES = 5


def test_an_outage_and_an_empty_volume_shorten_the_history(tmp_path):
    now = int(time.time())
    minutes_ago = ([*range(180, 119, -1), *range(30, 0, -1)], range(150, 0, -1), ())
    urls = {}
    with ExitStack() as stack:
        for ordinal, scraped in enumerate(minutes_ago):
            server = Prometheus(tmp_path / str(ordinal), scrapes=False)
            if scraped:
                create_blocks(server.data, (f"up 1 {now - minutes * 60}" for minutes in scraped))
            server.start()
            stack.callback(server.stop)
            retry_failures(PrometheusClient(server.url).version, 60)
            urls[ordinal] = server.url
        histories = read_histories(urls, 0)
    assert (histories[1] - histories[0]) / 60 == pytest.approx(150 - 90 - LOOKBACK_MINUTES, abs=1)
    assert histories[2] == 0
