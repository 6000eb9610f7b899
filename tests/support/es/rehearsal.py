"""Builds the copies of rehearsals, and answers the requests of their clients."""

from common.features.backups.one_time.restore import without_nulls
from common.features.rehearsal.isolation import Isolation
from common.workload.rehearsal_copy import copy_name
from es_operator.api.plain_spec import plain_spec
from es_operator.client.cluster import Client
from es_operator.cluster.state import TlsConfig
from es_operator.cluster.validation import validate
from es_operator.rehearsal.observation import Original
from es_operator.rehearsal.spec import isolate
from es_operator.tls.observation import TlsObservation
from tests.support.es.observations import new, resource

COPY = copy_name("r-1")


def copy_of(spec, edited=None, *, kind="v1", members=None, **facts):
    """Return the spec of a copy, which the operator accepts, and what it leaves unchecked."""
    cluster = resource(spec, kind)
    original = Original(**{"tls": TlsConfig(secured=True)} | facts)
    current = without_nulls(plain_spec(cluster.hub))
    isolation = Isolation(original=cluster, copy_name=COPY, members=members, current=current)
    copy = isolate(without_nulls(plain_spec(resource(edited or spec, kind).hub)), original, isolation).spec
    validate(new(copy, name=COPY, tls=TlsObservation(config=original.tls)))
    return copy, "\n".join(isolation.unchecked)


class CannedClient(Client):
    """Answers reads by the start of their path, and rejects every write that contains the word `invalid`."""

    def __init__(self, responses):
        self.responses = responses
        self.writes = []

    async def send(self, method, path, body=None, *_, **__):
        if method != "PUT":
            return next(((200, found) for start, found in self.responses.items() if path.startswith(start)), (404, {}))
        if "invalid" in str(body):
            return 400, {"error": {"type": "illegal_argument_exception", "reason": "not recognized"}}
        self.writes.append((path, body))
        return 200, {}
