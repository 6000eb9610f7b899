"""Where the operator knows the size of the data before a move, volumes that are too small are an error at once."""

import pytest

from tests.conformance.verdicts.clusters import running_cluster


@pytest.mark.parametrize("name", ["etcd", "elasticsearch"])
def test_volumes_smaller_than_the_data_fail_the_plan(name):
    with running_cluster(name) as cluster:
        manifest = cluster.edited("storage-size", "100Mi")
        verdict = [(finding.reason, finding.severity) for finding in cluster.plan(manifest)]
        assert verdict == [("DataDoesNotFit", "error"), ("DataDoesNotFit", "blocked")]
        assert {finding.reason for finding in cluster.apply(manifest)} == {"DataDoesNotFit"}
