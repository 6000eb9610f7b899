"""Server-side apply."""

import pytest

from common.kube.errors import Conflict
from common.kube.resource import CONFIG_MAP, SERVICE
from tests.support.kube.contract.session import HOLD, WIDGET, owned_by, owner_uids, uid_of


class Apply:
    async def test_dropped_fields_are_removed(self, kube):
        await kube.apply(WIDGET, "x", metadata={"labels": {"k": "1"}}, spec={"kept": 1, "map": {"k": 1}, "list": [1]})
        applied = await kube.apply(WIDGET, "x", spec={"kept": 1})
        assert applied["spec"] == {"kept": 1}
        assert "labels" not in applied["metadata"]

    @pytest.mark.parametrize("write", ["patch", "apply"])
    async def test_fields_of_others_are_kept(self, kube, write):
        await kube.apply(CONFIG_MAP, "x", "ours", data={"ours": "1"})
        await getattr(kube, write)(CONFIG_MAP, "x", data={"theirs": "1"})
        assert (await kube.apply(CONFIG_MAP, "x", "ours"))["data"] == {"theirs": "1"}

    @pytest.mark.parametrize("write", ["patch", "apply"])
    async def test_field_that_another_has_changed_is_not_dropped(self, kube, write):
        await kube.apply(CONFIG_MAP, "x", "ours", data={"k": "1"})
        await getattr(kube, write)(CONFIG_MAP, "x", data={"k": "2"})
        assert (await kube.apply(CONFIG_MAP, "x", "ours"))["data"] == {"k": "2"}

    async def test_shared_field_stays_until_its_last_manager_drops_it(self, kube):
        for manager in ("one", "two"):
            await kube.apply(CONFIG_MAP, "x", manager, data={"k": "1"})
        assert (await kube.apply(CONFIG_MAP, "x", "one"))["data"] == {"k": "1"}
        assert "data" not in await kube.apply(CONFIG_MAP, "x", "two")

    async def test_created_field_is_dropped_only_if_an_apply_has_changed_it(self, kube):
        await kube.create(CONFIG_MAP, "x", data={"same": "1", "changed": "1"})
        await kube.apply(CONFIG_MAP, "x", data={"same": "1", "changed": "2"})
        assert (await kube.apply(CONFIG_MAP, "x"))["data"] == {"same": "1"}

    async def test_field_of_another_is_taken_only_by_force(self, kube):
        await kube.apply(CONFIG_MAP, "x", "theirs", data={"k": "1"})
        await kube.apply(CONFIG_MAP, "x", force=False, data={"k": "1"})
        with pytest.raises(Conflict):
            await kube.apply(CONFIG_MAP, "x", force=False, data={"k": "2"})
        assert (await kube.apply(CONFIG_MAP, "x", data={"k": "2"}))["data"] == {"k": "2"}
        assert "data" not in await kube.apply(CONFIG_MAP, "x")

    async def test_dry_run_takes_no_field(self, kube):
        await kube.apply(CONFIG_MAP, "x", data={"k": "1"})
        await kube.apply(CONFIG_MAP, "x", "theirs", dry_run=True, data={"k": "2"})
        assert "data" not in await kube.apply(CONFIG_MAP, "x")

    async def test_owner_references_are_merged_by_uid(self, kube):
        first, second, theirs = [await kube.create(CONFIG_MAP, name) for name in ("first", "second", "theirs")]
        await kube.apply(CONFIG_MAP, "x", "theirs", metadata=owned_by(theirs))
        await kube.apply(CONFIG_MAP, "x", metadata=owned_by(first))
        applied = await kube.apply(CONFIG_MAP, "x", metadata=owned_by(second))
        assert owner_uids(applied) == {uid_of(theirs), uid_of(second)}
        assert owner_uids(await kube.apply(CONFIG_MAP, "x")) == {uid_of(theirs)}

    async def test_finalizers_are_merged(self, kube):
        await kube.apply(CONFIG_MAP, "x", "theirs", metadata={"finalizers": [HOLD]})
        applied = await kube.apply(CONFIG_MAP, "x", metadata={"finalizers": [f"{HOLD}-too"]})
        assert set(applied["metadata"]["finalizers"]) == {HOLD, f"{HOLD}-too"}
        assert (await kube.apply(CONFIG_MAP, "x", "theirs"))["metadata"]["finalizers"] == [f"{HOLD}-too"]
        assert "finalizers" not in (await kube.apply(CONFIG_MAP, "x"))["metadata"]

    async def test_selector_of_a_service_is_replaced_whole(self, kube):
        await kube.create(SERVICE, "x", spec={"clusterIP": "None", "selector": {"theirs": "1"}})
        applied = await kube.apply(SERVICE, "x", spec={"clusterIP": "None", "selector": {"ours": "1"}})
        assert applied["spec"]["selector"] == {"ours": "1"}

    async def test_uid_keeps_an_apply_from_creating(self, kube):
        deleted = await kube.create(CONFIG_MAP, "x")
        await kube.delete(CONFIG_MAP, "x")
        with pytest.raises(Conflict):
            await kube.apply(CONFIG_MAP, "x", metadata={"uid": uid_of(deleted)})
        assert await kube.get(CONFIG_MAP, "x") is None

    async def test_outdated_resource_version_lets_an_apply_only_create(self, kube):
        created = await kube.apply(CONFIG_MAP, "x", metadata={"resourceVersion": "1"}, data={"k": "1"})
        with pytest.raises(Conflict):
            await kube.apply(CONFIG_MAP, "x", metadata={"resourceVersion": "1"}, data={"k": "2"})
        assert await kube.get(CONFIG_MAP, "x") == created
