import pytest

from prom_operator.diagnosis.rules.spelling import intended_metric, intended_value, nearest_metric


@pytest.mark.parametrize(
    ("written", "stored"),
    [
        ("http_requests", "http_requests_total"),
        ("node_cpu", "node_cpu_seconds_total"),
        ("http_request_total", "http_requests_total"),
        ("http_reqeusts_total", "http_requests_total"),
        ("node_memory_memtotal_bytes", "node_memory_MemTotal_bytes"),
        ("http.server.duration", "http_server_duration"),
    ],
)
def test_a_slip_in_a_metric_name_is_evidence(written, stored):
    assert intended_metric(written, {"up", stored}) == stored


@pytest.mark.parametrize(
    ("missing", "stored"),
    [
        ("aggregator_unavailable_apiservice_total", "aggregator_unavailable_apiservice"),
        ("kube_job_failed", "kube_job_status_failed"),
        ("kubelet_certificate_manager_server_ttl_seconds", "kubelet_certificate_manager_client_ttl_seconds"),
        ("prometheus_remote_storage_failed_samples_total", "prometheus_remote_storage_samples_failed_total"),
        ("apiserver_request:burnrate1d", "apiserver_request:burnrate1h"),
        ("kube_horizontalpodautoscaler_spec_min_replicas", "kube_horizontalpodautoscaler_spec_max_replicas"),
        ("node_load15", "node_load5"),
        ("node_nfs_packets_total", "node_nfsd_packets_total"),
    ],
)
def test_similar_names_of_a_healthy_stack_are_only_a_hint(missing, stored):
    assert intended_metric(missing, {stored}) is None
    assert nearest_metric(missing, {"up", stored}) == stored


def test_a_recorded_metric_is_not_a_misspelling_of_its_input():
    assert intended_metric("triad_schedule_failing", {"triad:schedule_failing"}) is None


@pytest.mark.parametrize(("missing", "stored"), [("web-1", "web-2"), ("team-a", "team-b"), ("", "-"), ("PUT", "POST")])
def test_the_values_of_other_things_are_no_evidence(missing, stored):
    assert intended_value(missing, {stored}) is None
