"""A new type of operation needs an action in some application, and so is paired with all others."""

from common.control.admission import OperationType
from common.testing.conformance.suite import declared_actions
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.postgres.adapter import Postgres
from tests.conformance.prom.adapter import Prometheus


def test_every_type_of_operation_is_exercised():
    adapters = (Etcd, ElasticsearchAdapter, Prometheus, Postgres)
    actions = [action for adapter in adapters for action in declared_actions(adapter).values()]
    assert {type_ for action in actions for type_ in action.types} == set(OperationType)
