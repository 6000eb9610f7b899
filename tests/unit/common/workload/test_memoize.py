from msgspec import Struct
from msgspec.structs import replace

from common.workload.memoize import once_per_observation


class Observation(Struct, frozen=True, dict=True):
    size: int


@once_per_observation
def ordinals(observed):
    return list(range(observed.size))


def test_a_changed_observation_does_not_inherit_the_result():
    observed = Observation(2)
    assert ordinals(observed) is ordinals(observed)
    assert ordinals(replace(observed, size=3)) == [0, 1, 2]
    assert observed == Observation(2)
