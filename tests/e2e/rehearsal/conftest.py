"""The `triad` command with the rights of a namespace admin."""

import pytest

from tests.support.cli import Triad, install_user_roles, user_kubeconfig


@pytest.fixture
def triad(cluster, namespace, tmp_path):
    install_user_roles(cluster)
    return Triad(user_kubeconfig(cluster, namespace, tmp_path / "admin"))
