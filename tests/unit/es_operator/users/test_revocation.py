import pytest
from msgspec.structs import replace

from common.control.objects.closed_service import CLOSED_LABEL, ServiceState
from es_operator.analyze import analyze
from es_operator.auth.observation import LoadedUsers, LoadUsers, SecurityIndex
from es_operator.auth.security_config import REQUIRED_DOCUMENTS
from es_operator.cluster.calls import WriteUsers
from es_operator.users.observation import InvalidateCredentials, IssuedCredentials
from es_operator.workload.services import services
from tests.support.es.observations import resource, spec_of
from tests.support.es.users import AUTH, apply_user, delete_user, grant, shared_cluster

RESTORED = "shop.gone.0123456789abcdef"


async def plan_with(play, invalidated="", **issued):
    observed = await play.see()
    issued = IssuedCredentials(**{"indices": ("uuid",), **issued})
    users = replace(observed.auth.resources, issued=issued, invalidated=invalidated)
    return analyze(replace(observed, auth=replace(observed.auth, resources=users)))


async def invalidation(play, invalidated="", **issued):
    steps = (await plan_with(play, invalidated, **issued)).steps
    return next((step.action for step in steps if isinstance(step.action, InvalidateCredentials)), None)


def problem(plan):
    return next((f"{c.reason}: {c.message}" for c in plan.conditions if c.type == "UsersAsAsked"), "")


async def test_only_the_keys_of_deleted_resources_are_invalidated():
    async with shared_cluster() as play:
        keys = dict.fromkeys((await apply_user(play), "elastic", "former.spec.user", RESTORED), 1.0)
        assert await invalidation(play, oldest_keys=keys) == InvalidateCredentials((RESTORED,))
        play.world.inaccessible.add("shop")
        assert await invalidation(play, oldest_keys=keys) is None


async def test_key_does_not_keep_a_permission_that_its_user_lost():
    async with shared_cluster() as play:
        await apply_user(play, indices=[grant("shop-*")])
        name = await apply_user(play, indices=[grant("shop-a")])
        narrowed = play.now
        play.now += 7 * 86400
        assert await invalidation(play, oldest_keys={name: narrowed + 5}) == InvalidateCredentials((name,))
        assert await invalidation(play, oldest_keys={name: narrowed + 600}) is None


async def test_tokens_are_invalidated_again_after_a_restore_and_after_propagation():
    async with shared_cluster() as play:
        name = await apply_user(play)
        await delete_user(play)
        await play.turn()
        first = await invalidation(play)
        assert first.key_owners == first.token_owners == (name,)
        assert await invalidation(play, first.mark) is None
        assert (await invalidation(play, first.mark, indices=("restored",))).token_owners == (name,)
        play.now += 200
        assert (await invalidation(play, first.mark)).token_owners == (name,)
        assert problem(await plan_with(play, error="503")).startswith("ApiKeysUnchecked")


@pytest.mark.parametrize(("edit", "remedy"), [({"paused": True}, "spec.paused"), ({"version": "x"}, "rejected spec")])
async def test_revocation_that_cannot_be_carried_out_is_reported(edit, remedy):
    async with shared_cluster() as play:
        name = await apply_user(play)
        await delete_user(play)
        assert problem(await plan_with(play)) == ""
        play.edit(spec_of(auth=AUTH, **edit))
        reported = problem(await plan_with(play))
        assert reported.startswith("RevocationPending")
        assert name in reported
        assert remedy in reported


async def test_namespace_that_a_rejected_edit_removes_is_reported():
    async with shared_cluster() as play:
        name = await apply_user(play)
        play.resource = replace(play.resource, submitted=resource(spec_of(version="x")))
        assert name in problem(await plan_with(play))


async def test_removed_namespace_is_revoked_during_hibernation():
    async with shared_cluster() as play:
        await apply_user(play)
        play.edit(spec_of(hibernated=True))
        assert any(isinstance(step.action, WriteUsers) for step in (await plan_with(play)).steps)


async def test_rejected_stateful_set_holds_up_no_revocation():
    async with shared_cluster() as play:
        plan = await plan_with(play, oldest_keys={RESTORED: 1.0})
        assert [step.healing for step in plan.steps if isinstance(step.action, InvalidateCredentials)] == [True]
        observed = await play.see()
        index = SecurityIndex(versions=dict.fromkeys(REQUIRED_DOCUMENTS, 1))
        plan = analyze(replace(observed, auth=replace(observed.auth, index=index)))
        assert [step.healing for step in plan.steps if isinstance(step.action, LoadUsers)] == [True]


@pytest.mark.parametrize("service", [ServiceState.CLOSED, ServiceState.OPEN])
async def test_opensearch_opens_once_its_index_has_lost_the_deleted_user(service):
    async with shared_cluster(distribution="opensearch", version="2.19.4") as play:
        await apply_user(play)
        previous = (await play.see()).auth.files_digest
        await delete_user(play)

        async def is_open(digest):
            observed = await play.see()
            index = digest and SecurityIndex(loaded=LoadedUsers(digest=digest))
            auth = replace(observed.auth, index=index, resources=replace(observed.auth.resources, service=service))
            return CLOSED_LABEL not in services(replace(observed, auth=auth))[0]["spec"]["selector"]

        was_open = service is ServiceState.OPEN
        assert await is_open(previous) is was_open
        await play.turn()
        assert await is_open(previous) is await is_open(None) is was_open
        assert await is_open((await play.see()).auth.files_digest)
