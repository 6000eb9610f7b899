"""Whether a user's key ranges lie within those that the cluster's owner allows."""

from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from etcd_operator.api.v1_security import Permission
from etcd_operator.users.policy import is_covered, permission_problem

KEYS = ["".join(letters) for length in (1, 2, 3) for letters in product("\0\1abc", repeat=length)]
texts = st.text("\0ab", max_size=2)
permissions = st.builds(
    Permission,
    access=st.sampled_from(["Read", "Write", "ReadWrite"]),
    key=texts,
    range_end=st.none() | texts,
    prefix=st.booleans(),
).filter(lambda permission: not permission_problem(permission))


def operations(permission):
    def matches(key):
        if permission.prefix:
            return key.startswith(permission.key)
        if not permission.range_end:
            return key == permission.key
        return key >= permission.key and (permission.range_end == "\0" or key < permission.range_end)

    return {(verb, key) for key in filter(matches, KEYS) for verb in ("Read", "Write") if verb in permission.access}


@given(permissions, st.lists(permissions, max_size=4))
def test_permission_is_covered_exactly_if_each_of_its_operations_is_allowed(requested, limits):
    assert is_covered(requested, limits) == (operations(requested) <= set().union(*map(operations, limits)))


@pytest.mark.parametrize(
    ("requested", "covered"),
    [
        (Permission(key="/shop/", range_end="/shop0"), True),
        (Permission(key="/shop", prefix=True), False),
        (Permission(key="/shop0"), False),
        (Permission(key="/shop/", range_end="\0"), False),
        (Permission(key="", prefix=True), False),
    ],
)
def test_ends_of_a_prefix(requested, covered):
    assert is_covered(requested, [Permission(key="/shop/", prefix=True)]) == covered


def test_ambiguous_limit_allows_nothing():
    assert not is_covered(Permission(key="a"), [Permission(key="a", range_end="ab", prefix=True)])
