"""triad under Argo CD."""

import pytest

from tests.gitops.argo_cd import ArgoCD
from tests.gitops.scenario import run_scenario


@pytest.mark.timeout(1700)
def test_install_prune_and_sync(tmp_path):
    run_scenario(ArgoCD, tmp_path)
