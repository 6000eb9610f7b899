"""A background client that searches continuously and counts the results."""

from __future__ import annotations

import threading
import time
from types import TracebackType
from typing import Self

from elasticsearch import ApiError, TransportError
from elasticsearch import Elasticsearch as OfficialClient

from tests.chaos.writer import BACKOFF
from tests.support.clients.metrics import ClientMetrics

PAUSE = 0.1  # seconds between two searches
NEWEST = [{"number": {"order": "desc", "unmapped_type": "long"}}]  # there may be no document yet


class Searcher(threading.Thread):
    """Searches an index for its newest documents during the block. Each search may be retried once.

    A response with a missing shard counts as a failure.
    """

    def __init__(self, client: OfficialClient, index: str) -> None:
        super().__init__(daemon=True)
        self._client = client.options(max_retries=0)
        self._index = index
        self._over = threading.Event()
        self.metrics = ClientMetrics()

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._over.set()
        self.join()

    def run(self) -> None:
        while not self._over.wait(PAUSE):
            self._search()

    def _search(self) -> None:
        began = time.monotonic()
        for tries in (1, 2):
            try:
                self._client.search(index=self._index, sort=NEWEST, allow_partial_search_results=False)
            except (ApiError, TransportError) as failure:
                self.metrics.count_failure(f"{type(failure).__name__}: {failure}"[:200])
                time.sleep(BACKOFF)
            else:
                self.metrics.count_answer("search", began, tries=tries, writes=False)
                return
        self.metrics.count_lost()
