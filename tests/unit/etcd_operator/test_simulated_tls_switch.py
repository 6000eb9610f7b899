"""A few seeds of the simulation in which TLS is turned on amid faults. `python -m tests.world` runs more."""

from tests.support.simulation.etcd_tls import ETCD_TLS
from tests.support.simulation.run import run


def test_members_stay_connected_and_converge_to_tls():
    broken = run(ETCD_TLS, range(15), steps=100)
    assert not broken, "\n".join(f"python -m tests.world etcd-tls --seed {s}: {error}" for s, error in broken.items())
