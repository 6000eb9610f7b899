"""The Elasticsearch writer, which uses the official client and the cluster's Service."""

from __future__ import annotations

from elasticsearch import AsyncElasticsearch, BadRequestError

from deploy.install.elastic import Login
from tests.chaos.writer import REQUEST_SECONDS, Writer

INDEX = "chaos"
SHARDS = 3
PAGE = 5000


class ElasticsearchWriter(Writer):
    """Writes one document per request to an index with one replica."""

    def __init__(self, address: str, run: str, login: Login | None) -> None:
        super().__init__()
        self._index = f"{INDEX}-{run}"
        self._client = AsyncElasticsearch(
            f"{'https' if login else 'http'}://{address}:9200", **(login.async_options() if login else {}),
            request_timeout=REQUEST_SECONDS, max_retries=0, retry_on_timeout=False,
        )  # fmt: skip

    async def open(self) -> None:
        """Create the index. With the default durability, an acknowledged write is on disk on all in-sync copies."""
        try:
            await self._client.indices.create(
                index=self._index, settings={"number_of_shards": SHARDS, "number_of_replicas": 1}
            )
        except BadRequestError as error:
            if error.error != "resource_already_exists_exception":
                raise

    async def write(self, number: int) -> None:
        """Index a document with its number as the ID."""
        await self._client.index(index=self._index, id=str(number), document={"number": number})

    async def reconnect(self) -> None:
        """Do nothing: the connection pool reconnects by itself."""

    async def stored(self) -> set[int]:
        """Return the numbers of all documents, read in pages."""
        patient = self._client.options(request_timeout=60)
        await patient.indices.refresh(index=self._index)
        found: set[int] = set()
        after: list[int] | None = None
        while True:
            page = await patient.search(
                index=self._index, size=PAGE, sort=[{"number": "asc"}], search_after=after,
                allow_partial_search_results=False,
            )  # fmt: skip
            hits = page["hits"]["hits"]
            if not hits:
                return found
            found |= {int(hit["_id"]) for hit in hits if int(hit["_id"]) == hit["_source"]["number"]}
            after = hits[-1]["sort"]

    async def close(self) -> None:
        """Close the pool."""
        await self._client.close()
