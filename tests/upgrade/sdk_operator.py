"""A ReplicatedApplication that never changes, so that a difference in its pods or CRDs comes from the core."""

import sys

from common import sdk


async def _probe(connection):
    raise ConnectionError("This application is only planned, and never runs")


OPERATOR = sdk.build_operator(
    sdk.ReplicatedApplication(
        name="store",
        package="sdk_operator",
        kind=sdk.cluster_kind(
            sdk.Resource("example.triad.dev", "v1", "StoreCluster", "storeclusters"), sdk.ClusterSpec, sdk.ClusterStatus
        ),
        image="registry.example.com/store",
        port=7000,
        user=1000,
        container=lambda observed: {"command": ["store", sdk.DATA_DIRECTORY]},
        probe=_probe,
        backups=sdk.Backups(take=lambda connection: [b"data"], load=lambda chunks, directory: None),
    )
)

if __name__ == "__main__":
    sys.exit(sdk.main(OPERATOR))
