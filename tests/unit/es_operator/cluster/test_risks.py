"""A new cluster without users gets an external Service only with the user's consent."""

import pytest
from msgspec.structs import replace

from common.sdk import Refused
from es_operator.analyze import analyze
from tests.support.es.observations import new, running, spec_of

BALANCED = {"type": "LoadBalancer"}


@pytest.mark.parametrize(
    "fields",
    [
        {"service": BALANCED},
        {"kibana": {"service": {"type": "NodePort"}}},
        {"extraServices": [{"name": "outside", "spec": BALANCED}]},
    ],
)
def test_open_service_needs_consent_unless_the_cluster_runs(fields):
    spec = spec_of(tls={"mode": "Disabled"}, **fields)
    observed = new(spec)
    with pytest.raises(Refused, match="add OpenService to the annotation"):
        analyze(observed)
    accepted = replace(observed.meta, annotations={"triad.dev/accept-risks": "OpenService"})
    assert analyze(replace(observed, meta=accepted)).steps
    restored = replace(observed.meta, annotations={"triad.dev/restore-uid": "uid-of-restore"})
    assert not analyze(replace(observed, meta=restored)).rejects_spec
    assert not analyze(running(spec)).rejects_spec
