"""After a move to another Kubernetes cluster, the next recovery works, or the report says beforehand what it needs."""

from random import Random

import pytest

from tests.conformance.recoverable.edits import start_over
from tests.conformance.recoverable.life import open_life
from tests.conformance.recoverable.test_recoverable import APPLICATIONS, create, operator_namespace
from tests.conformance.test_objectives import with_the_replicated_application

__all__ = ["operator_namespace", "with_the_replicated_application"]


def move(life):
    life.expect("It does not turn green", life.recovery_point)
    life.lose(life.recovery_point(), everything=True)


@pytest.mark.parametrize("application", APPLICATIONS)
def test_handover_of_a_class_is_no_test(application, tmp_path):
    with open_life(APPLICATIONS[application], tmp_path, Random(0)) as life:
        life.sync()
        life.git.class_name = None
        create(life, "db")
        move(life)
        move(life)


@pytest.mark.parametrize("application", APPLICATIONS)
def test_report_asks_for_the_branch_which_then_stays_in_git(application, tmp_path):
    with open_life(APPLICATIONS[application], tmp_path, Random(0)) as life:
        create(life, "db")
        move(life)
        assert not life.wait(200, life.recovery_point)
        assert life.advised_branch() == life.adapter.user.cluster["metadata"]["uid"]
        assert life.turns_green()
        start_over(life)
        life.sync()
        life.expect("It does not turn green", life.recovery_point)
        move(life)
        assert life.turns_green()
        move(life)
