"""A replicated application whose members answer with the bytes that they use."""

from common import sdk


async def probe(connection):
    return 0


def take(connection):
    yield b"data of " + connection.address.encode()
    if connection.address == "broken":
        raise sdk.Failure("BackupFailed", "The server went away")


def load(chunks, directory):
    (directory / "data").write_bytes(next(chunks))


CACHE = sdk.ReplicatedApplication(
    name="cache",
    package="tests.support.sample_application",
    kind=sdk.cluster_kind(
        sdk.Resource("sample.triad.dev", "v1", "CacheCluster", "cacheclusters"), sdk.ClusterSpec, sdk.ClusterStatus
    ),
    image="example.com/cache",
    port=1234,
    user=1000,
    container=lambda observed: {},
    probe=probe,
    leader=lambda observed: observed.state.get("LEADER", "db-0"),
    used_bytes=int,
    backups=sdk.Backups(take, load),
)

if __name__ == "__main__":
    sdk.run_application(CACHE)
