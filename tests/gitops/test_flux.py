"""triad under Flux."""

import pytest

from tests.gitops.flux import Flux
from tests.gitops.scenario import run_scenario


@pytest.mark.timeout(1700)
def test_install_prune_and_sync(tmp_path):
    run_scenario(Flux, tmp_path)
