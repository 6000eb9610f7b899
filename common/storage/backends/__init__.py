"""The implementations of Storage other than S3's. A process imports only the one that it opens."""

from __future__ import annotations

from common.storage.transfer.storage import BucketConfig, Storage


def open_storage(config: BucketConfig, retry_seconds: float | None = None) -> Storage:
    """Return the client of a destination. Raises Failure.

    Requests are retried for minutes, unless `retry_seconds` is one of the lower limits in `transfer.retry`.
    """
    match config.provider:
        case "s3":
            from common.storage.backends.s3 import Bucket

            return Bucket(config, retry_seconds)
        case "azure":
            from common.storage.backends.azure import AzureContainer

            return AzureContainer(config, retry_seconds)
        case "gcs":
            from common.storage.backends.gcs import GcsBucket

            return GcsBucket(config, retry_seconds)
        case "volume":
            from common.storage.backends.volume import Volume

            return Volume(config)
