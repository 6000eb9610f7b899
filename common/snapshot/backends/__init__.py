"""The implementations of Storage other than S3's. A process imports only the one that it opens."""

from __future__ import annotations

from common.snapshot.storage import BucketConfig, Storage


def open_storage(config: BucketConfig) -> Storage:
    """Return the client of a destination. Raises Failure."""
    match config.provider:
        case "s3":
            from common.snapshot.s3 import Bucket

            return Bucket(config)
        case "azure":
            from common.snapshot.backends.azure import AzureContainer

            return AzureContainer(config)
        case "gcs":
            from common.snapshot.backends.gcs import GcsBucket

            return GcsBucket(config)
        case "volume":
            from common.snapshot.backends.volume import Volume

            return Volume(config)
