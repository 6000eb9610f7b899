"""A ReplicatedApplication that never changes, so that a difference in its pods or CRDs comes from the core."""

from common import sdk

DUMP = b"data"


async def _probe(connection):
    raise ConnectionError("This application has no server")


def _load(chunks, directory):
    (directory / "dump").write_bytes(b"".join(chunks))


APPLICATION = sdk.ReplicatedApplication(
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
    backups=sdk.Backups(take=lambda connection: [DUMP], load=_load),
)
OPERATOR = sdk.build_operator(APPLICATION)

if __name__ == "__main__":
    sdk.run_application(APPLICATION)
