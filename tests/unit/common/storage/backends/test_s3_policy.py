"""What differs between the servers. tests/integration/snapshot/test_confinement.py has MinIO enforce the policy."""

import json

import pytest

from common.storage.backends.s3_policy import session_policy

AWS_ROLE = "arn:aws:iam::111122223333:role/backups"
MAX_POLICY_LENGTH = 2048


@pytest.mark.parametrize(
    ("role", "services"),
    [(AWS_ROLE, {"s3", "kms"}), ("arn:aws:iam:::role/ceph", {"s3"}), ("", {"s3", "admin"})],
    ids=["AWS", "Ceph", "MinIO"],
)
def test_a_server_gets_only_the_actions_that_it_knows(role, services):
    statements = json.loads(session_policy("backups", "team-a", role))["Statement"]
    assert {action.partition(":")[0] for statement in statements for action in statement["Action"]} == services


def test_the_resources_are_in_the_partition_of_the_role():
    assert "arn:aws-cn:s3:::backups/team-a/*" in session_policy("backups", "team-a", AWS_ROLE.replace("aws", "aws-cn"))


def test_the_longest_names_fit():
    assert len(session_policy("b" * 63, "f" * 200, AWS_ROLE)) <= MAX_POLICY_LENGTH
