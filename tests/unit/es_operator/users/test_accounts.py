import msgspec
import pytest

from es_operator.api.user_permissions import IndexGrant, Permissions
from es_operator.auth.objects import FileRealm
from es_operator.users.accounts import MAX_DELETED_ACCOUNTS, fitting_accounts, next_ledger
from es_operator.users.objects import realm_bytes, with_accounts
from es_operator.users.observation import Ledger, RealmAccount

REALM = FileRealm(users={}, roles={"owner": {"cluster": ["x" * 500_000]}})


def account(patterns, prefix="a", password="1"):
    indices = [IndexGrant(names=[f"{prefix}-{n}"], privileges=["view_index_metadata"]) for n in range(patterns)]
    return RealmAccount(Permissions(indices=indices), password)


@pytest.mark.parametrize("opensearch", [False, True])
def test_full_realm_fits_a_secret_and_displaces_nobody(opensearch):
    def fit(requested, existing):
        return fitting_accounts(REALM, requested, Ledger(accounts=existing), opensearch=opensearch)

    requested = {"oldest": account(1)} | {f"{n:064}": account(20) for n in range(199)}
    full = fit(requested, {})
    assert 50 < len(full) < len(requested)
    files = realm_bytes(with_accounts(REALM, full, opensearch=opensearch), opensearch=opensearch)
    assert files + len(msgspec.json.encode(Ledger(accounts=full))) < 1024 * 1024
    assert fit(requested, full) == full
    assert fit(requested | {"oldest": account(64, password="2")}, full) == full | {"oldest": account(1, password="2")}
    assert "oldest" not in fit(requested | {"oldest": account(64, prefix="other")}, full)


def test_only_a_loss_of_the_password_or_of_permissions_is_a_revocation():
    before = Ledger(accounts=dict.fromkeys(("wider", "rotated", "narrower", "deleted"), account(2)))
    after = {"wider": account(3), "rotated": account(2, password="2"), "narrower": account(1)}
    assert next_ledger(before, after, 5.0).revoked == {"deleted": 5.0, "narrower": 5.0, "rotated": 5.0}


def test_ledger_forgets_only_the_oldest_deleted_accounts():
    before = Ledger(accounts={"0": account(1)}, revoked={str(n): n for n in range(MAX_DELETED_ACCOUNTS + 2)})
    assert before.revoked.keys() - next_ledger(before, before.accounts, 500.0).revoked.keys() == {"1"}
