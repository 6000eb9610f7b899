import itertools
import re

import msgspec
import pytest

from common.resources.decode import decode
from es_operator.api.user_permissions import IndexGrant, Permissions
from es_operator.api.v1_user import KIND
from es_operator.users.policy import first_excess, validate
from tests.support.es.observations import resource, spec_of
from tests.support.es.users import grant, user_manifest

ALLOWED = {
    "cluster": ["monitor"],
    "roles": ["viewer"],
    "indices": [grant("shop-*", "all"), grant("*", "monitor"), grant(".tasks", allowRestrictedIndices=True)],
}


@pytest.mark.parametrize(
    ("requested", "field"),
    [
        (ALLOWED, ""),
        ({"indices": [grant("shop-a shop-*-eu*", "read write")]}, ""),
        ({"roles": ["viewer", "superuser"]}, "spec.roles[1]"),
        ({"cluster": ["cluster:*"]}, "spec.cluster[0]"),
        ({"indices": [grant("shop*", "monitor read")]}, "spec.indices[0].privileges[1]"),
        ({"indices": [grant("shop-a", "unlimited")]}, "spec.indices[0].privileges[0]"),
        ({"indices": [grant("shop-a", allowRestrictedIndices=True)]}, "spec.indices[0].allowRestrictedIndices"),
        ({"indices": [grant(".tasks", "monitor", allowRestrictedIndices=True)]}, "spec.indices[0].privileges[0]"),
    ],
)
def test_excess_names_the_field(requested, field):
    assert first_excess(msgspec.convert(requested, Permissions), msgspec.convert(ALLOWED, Permissions)) == field


def test_admitted_pattern_matches_only_allowed_indices():
    def words(alphabet, longest):
        return ["".join(word) for n in range(1, longest + 1) for word in itertools.product(alphabet, repeat=n)]

    def reading(pattern):
        return Permissions(indices=[IndexGrant(names=[pattern], privileges=["read"])])

    indices = words("abc", 5)
    matches = {p: {name for name in indices if re.fullmatch(p.replace("*", ".*"), name)} for p in words("ab*", 4)}
    admitted = [pair for pair in itertools.permutations(matches, 2) if not first_excess(*map(reading, pair))]
    assert ("ab*", "a*") in admitted
    assert all(matches[requested] <= matches[allowed] for requested, allowed in admitted)


@pytest.mark.parametrize(
    "name", ["", "/shop-.*/", "shop-${user.name}", "a,b", "_all", "-a", "a?", "a\\*", "a\n", "<a>", "b:a", "*a*b*c"]
)
def test_pattern_with_special_syntax_is_invalid(name):
    user = decode(KIND, user_manifest(indices=[{"names": [name], "privileges": ["read"]}]))
    assert "names[0]" in str(user.problem)


@pytest.mark.parametrize("spec", [{"roles": ["a:b"]}, {"cluster": ["/(/"]}, {"indices": [grant("a", "")]}])
def test_text_that_would_break_the_shared_files_is_invalid(spec):
    assert decode(KIND, user_manifest(**spec)).problem is not None


@pytest.mark.parametrize(
    ("distribution", "spec", "code"),
    [
        ("elasticsearch", {"indices": [grant("a", "crud")]}, "PrivilegeUnknown"),
        ("opensearch", {"indices": [grant("a", "crud indices:data/read/*")]}, None),
        ("opensearch", {"cluster": ["manage_ilm"]}, "PrivilegeUnknown"),
        ("opensearch", {"indices": [grant("a", allowRestrictedIndices=True)]}, "AuthNotPossible"),
        ("elasticsearch", {"indices": [grant("a" * 200)] * 10}, "InvalidSpec"),
    ],
)
def test_validation_follows_the_distribution(distribution, spec, code):
    reason = validate(decode(KIND, user_manifest(**spec)).spec, resource(spec_of(distribution=distribution)))
    assert (reason and reason.code) == code
