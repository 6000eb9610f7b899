"""Who votes on the master while one of them is taken away."""

import msgspec

from es_operator.calls import ExcludeFromVoting, LowerReplicas
from es_operator.votes import Votes
from tests.support.es.observations import next_calls, pod, replaced, with_cluster
from tests.unit.es_operator.test_drain import fewer_masters


def test_the_vote_of_a_master_that_cannot_start_ends_before_its_volume_goes() -> None:
    """It is excluded by name alone. Of three voters one had no volume any more, and the loss of another was the end."""
    seen = fewer_masters(2)
    assert seen.cluster is not None
    broken = pod("c-es-m-2", "c-es-m", ready=False, trouble="CrashLoopBackOff: ")
    away = tuple(n for n in seen.cluster.nodes if n.name != "c-es-m-2")
    stuck = replaced(with_cluster(seen, nodes=away), pods=(*(p for p in seen.pods if p.name != "c-es-m-2"), broken))
    by_name, first = ("c-es-m-2", "_absent_"), "id-c-es-m-0"
    three = frozenset({first, "id-c-es-m-1", "id-c-es-m-2"})
    old = tuple(msgspec.structs.replace(n, version="7.7.1") for n in away)
    unnamed = next_calls(with_cluster(stuck, nodes=old, votes=Votes((), three)))
    assert unnamed == [ExcludeFromVoting("c-es-m-1")], "before 7.8 nobody is excluded who is not there"
    assert next_calls(with_cluster(stuck, votes=Votes((by_name,), three))) == [ExcludeFromVoting("c-es-m-1")]
    both = Votes((by_name, ("c-es-m-1", "id-c-es-m-1")), frozenset({first}))
    (call,) = next_calls(with_cluster(stuck, votes=both))
    assert isinstance(call, LowerReplicas)
