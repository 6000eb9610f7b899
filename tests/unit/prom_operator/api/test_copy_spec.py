import pytest

from common.features.backups.one_time.restore import CREATED_BY_RESTORE
from common.resources.decode import decode
from common.workload.copies import COPY_OF
from prom_operator.api.v1 import KIND


def in_effect(annotations=None, **spec):
    metadata = {"name": "old", "namespace": "team", "annotations": annotations or {COPY_OF: "db"}}
    return decode(KIND, {"metadata": metadata, "spec": spec})


def test_no_limit_deletes_the_samples_of_a_copy():
    arguments = [{"name": "storage.tsdb.retention.size", "value": "1GB"}, {"name": "query.timeout", "value": "1m"}]
    spec = in_effect(retention="1h", retentionSize="1GB", retentionPercentage=50, additionalArgs=arguments).spec
    assert (spec.retention, bool(spec.retention_size), bool(spec.retention_percentage)) == ("100y", False, False)
    assert [argument.name for argument in spec.additional_args] == ["query.timeout"]


@pytest.mark.parametrize("flag", [["--storage.tsdb.retention.time=1h"], ["--storage.tsdb.retention.size", "1GB"]])
def test_arguments_that_replace_the_generated_ones_keep_the_samples_too(flag):
    (server,) = in_effect(containers=[{"name": "prometheus", "args": [*flag, "--web.config.file=/a"]}]).spec.containers
    assert server["args"] == ["--web.config.file=/a", "--storage.tsdb.retention.time=100y"]


def test_a_copy_has_no_sidecar_port_or_service_of_the_original():
    spec = in_effect(containers=[{"name": "shipper", "image": "a"}], hostNetwork=True, serviceName="db").spec
    assert (list(spec.containers), spec.host_network, spec.service_name) == ([], False, "prometheus-old")


def test_a_server_that_an_earlier_release_has_restored_keeps_its_spec():
    spec = {"retention": "1h", "remoteWrite": [{"url": "https://example.org"}], "serviceMonitorSelector": {}}
    assert in_effect({CREATED_BY_RESTORE: "uid-1"}, **spec).spec == in_effect({"other": "a"}, **spec).spec
    assert in_effect({CREATED_BY_RESTORE: "uid-1"}, **spec).spec.remote_write


def test_a_spec_that_cannot_be_isolated_is_not_in_effect():
    resource = in_effect(containers=[{"name": "prometheus", "args": 7}])
    assert (resource.spec, resource.problem.code) == (None, "InvalidSpec")


def test_no_name_gives_a_copy_the_shared_service():
    resource = decode(KIND, {"metadata": {"name": "operated", "annotations": {COPY_OF: "db"}}, "spec": {}})
    assert resource.spec.service_name == "prometheus-operated-copy"
