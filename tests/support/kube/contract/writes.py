"""Creation, patches, preconditions, generations, the status subresource and dry runs."""

import pytest

from common.kube.errors import Conflict, Invalid, NotFound
from common.kube.resource import CONFIG_MAP, PVC, SECRET, STATEFUL_SET
from tests.support.kube.contract.session import CLAIM_SPEC, STATEFUL_SET_SPEC, WIDGET, owned_by, uid_of, version_of


class Writes:
    async def test_second_creation_fails(self, kube):
        first = await kube.create(CONFIG_MAP, "x", data={"k": "1"})
        with pytest.raises(Conflict, match="AlreadyExists"):
            await kube.create(CONFIG_MAP, "x", data={"k": "2"})
        assert await kube.get(CONFIG_MAP, "x") == first

    async def test_server_assigns_the_identity(self, kube):
        claimed = {"uid": "mine", "generation": 7, "creationTimestamp": "2001-01-01T00:00:00Z"}
        first = await kube.create(WIDGET, "x", metadata=claimed)
        assert all(first["metadata"][field] != value for field, value in claimed.items())
        await kube.delete(WIDGET, "x")
        assert uid_of(await kube.create(WIDGET, "x")) != uid_of(first)

    async def test_generated_names_differ(self, kube):
        created = [await kube.create(CONFIG_MAP, None, metadata={"generateName": "x-"}) for _ in range(2)]
        first, second = (found["metadata"]["name"] for found in created)
        assert first.startswith("x-")
        assert first != second

    async def test_patch_merges_maps_and_replaces_lists(self, kube):
        await kube.create(WIDGET, "x", spec={"kept": 1, "removed": 2, "list": [1, 2]})
        patched = await kube.patch(WIDGET, "x", spec={"removed": None, "added": 3, "list": [3]})
        assert patched["spec"] == {"kept": 1, "added": 3, "list": [3]}

    async def test_patch_does_not_create(self, kube):
        with pytest.raises(NotFound):
            await kube.patch(CONFIG_MAP, "x", data={"k": "1"})

    async def test_patch_cannot_change_what_the_server_assigns(self, kube):
        created = await kube.create(WIDGET, "x")
        metadata = {"generation": 7, "creationTimestamp": "2001-01-01T00:00:00Z"}
        assert await kube.patch(WIDGET, "x", metadata=metadata) == created

    async def test_empty_metadata_is_omitted(self, kube):
        await kube.create(CONFIG_MAP, "x", metadata={"labels": {"k": "1"}, "annotations": {}, "finalizers": []})
        patched = await kube.patch(CONFIG_MAP, "x", metadata={"labels": {"k": None}})
        assert not patched["metadata"].keys() & {"labels", "annotations", "finalizers"}

    @pytest.mark.parametrize("write", ["patch", "apply"])
    async def test_stale_resource_version_is_a_conflict(self, kube, write):
        stale = await kube.create(CONFIG_MAP, "x", data={"k": "1"})
        current = await kube.patch(CONFIG_MAP, "x", data={"k": "2"})
        with pytest.raises(Conflict):
            await getattr(kube, write)(
                CONFIG_MAP, "x", metadata={"resourceVersion": version_of(stale)}, data={"k": "3"}
            )
        written = await getattr(kube, write)(
            CONFIG_MAP, "x", metadata={"resourceVersion": version_of(current)}, data={"k": "4"}
        )
        assert written["data"] == {"k": "4"}
        assert int(version_of(written)) > int(version_of(current))

    @pytest.mark.parametrize("resource", [CONFIG_MAP, WIDGET], ids=lambda resource: resource.kind)
    @pytest.mark.parametrize("write", ["patch", "apply"])
    async def test_write_with_another_uid_is_invalid(self, kube, write, resource):
        """The server answers 422 for metadata.uid, which is the only error that the client reports as a replacement."""
        created = await kube.create(resource, "x")
        with pytest.raises(Conflict, match="x was replaced"):
            await getattr(kube, write)(resource, "x", metadata={"uid": "another", "labels": {"k": "1"}})
        assert await kube.get(resource, "x") == created

    async def test_write_without_a_change_keeps_the_resource_version(self, kube):
        created = await kube.apply(WIDGET, "x", spec={"size": 1})
        assert await kube.apply(WIDGET, "x", spec={"size": 1}) == created
        assert await kube.patch(WIDGET, "x", spec={"size": 1}) == created
        reported = await kube.patch(WIDGET, "x", "status", status={"size": 1})
        assert await kube.patch(WIDGET, "x", "status", status={"size": 1}) == reported

    @pytest.mark.parametrize("resource", [STATEFUL_SET, WIDGET], ids=lambda resource: resource.kind)
    async def test_generation_counts_changes_of_the_spec(self, kube, resource):
        written = [
            await kube.create(resource, "db", spec=STATEFUL_SET_SPEC),
            await kube.patch(resource, "db", metadata={"labels": {"k": "1"}, "annotations": {"k": "1"}}),
            await kube.patch(resource, "db", "status", status={"collisionCount": 1}),
            await kube.patch(resource, "db", spec={"minReadySeconds": 1}),
        ]
        assert [found["metadata"]["generation"] for found in written] == [1, 1, 1, 2]

    async def test_core_kinds_have_no_generation(self, kube):
        created = [await kube.create(CONFIG_MAP, "x"), await kube.create(PVC, "x", spec=CLAIM_SPEC)]
        assert [found["metadata"].get("generation") for found in created] == [None, None]

    async def test_status_is_written_only_through_its_subresource(self, kube):
        assert "status" not in await kube.create(WIDGET, "x", spec={"size": 1}, status={"size": 1})
        reported = await kube.patch(
            WIDGET, "x", "status", metadata={"labels": {"k": "1"}}, spec={"size": 2}, status={"size": 2}
        )
        assert (reported["spec"], reported["status"]) == ({"size": 1}, {"size": 2})
        assert "labels" not in reported["metadata"]
        assert (await kube.patch(WIDGET, "x", status={"size": 3}))["status"] == {"size": 2}
        assert (await kube.apply(WIDGET, "x", status={"size": 4}))["status"] == {"size": 2}

    async def test_status_patch_with_a_stale_resource_version_is_a_conflict(self, kube):
        stale = await kube.create(WIDGET, "x")
        await kube.patch(WIDGET, "x", spec={"size": 1})
        with pytest.raises(Conflict):
            await kube.patch(WIDGET, "x", "status", metadata={"resourceVersion": version_of(stale)}, status={"size": 1})

    async def test_status_patch_of_a_built_in_kind_with_another_uid_is_invalid(self, kube):
        await kube.create(STATEFUL_SET, "db", spec=STATEFUL_SET_SPEC)
        with pytest.raises(Conflict, match="db was replaced"):
            await kube.patch(STATEFUL_SET, "db", "status", metadata={"uid": "another"}, status={"collisionCount": 1})

    async def test_status_patch_of_a_custom_resource_ignores_the_uid(self, kube):
        """So only a resourceVersion keeps a status from reaching a successor with the same name."""
        created = await kube.create(WIDGET, "x")
        patched = await kube.patch(WIDGET, "x", "status", metadata={"uid": "another"}, status={"size": 1})
        assert (uid_of(patched), patched["status"]) == (uid_of(created), {"size": 1})

    async def test_dry_run_returns_the_defaults_and_stores_nothing(self, kube):
        for write in (kube.create, kube.apply):
            result = await write(STATEFUL_SET, "db", dry_run=True, spec=STATEFUL_SET_SPEC)
            assert result["spec"]["podManagementPolicy"] == "OrderedReady"
            assert result["spec"]["volumeClaimTemplates"][0]["spec"]["volumeMode"] == "Filesystem"
        assert await kube.get(STATEFUL_SET, "db") is None

    async def test_dry_run_is_checked_against_the_stored_object(self, kube):
        created = await kube.apply(WIDGET, "x", spec={"size": 1})
        result = await kube.apply(WIDGET, "x", dry_run=True, spec={"other": 2})
        assert (result["spec"], result["metadata"]["generation"]) == ({"other": 2}, 2)
        with pytest.raises(Conflict, match="AlreadyExists"):
            await kube.create(WIDGET, "x", dry_run=True)
        assert await kube.get(WIDGET, "x") == created

    async def test_string_data_is_stored_as_data(self, kube):
        created = await kube.create(SECRET, "x", stringData={"k": "v"})
        assert (created["data"], created.get("stringData")) == ({"k": "dg=="}, None)

    @pytest.mark.parametrize("change", [{"data": {"k": "Mg=="}}, {"immutable": False}], ids=["data", "flag"])
    async def test_immutable_secret_is_not_changed(self, kube, change):
        await kube.create(SECRET, "x", immutable=True, data={"k": "MQ=="})
        with pytest.raises(Invalid):
            await kube.patch(SECRET, "x", **change)

    @pytest.mark.parametrize("value", ["x" * 64, "a/b", "a-", 1], ids=["long", "slash", "dash", "number"])
    async def test_malformed_label_value_is_invalid(self, kube, value):
        await kube.create(CONFIG_MAP, "valid", metadata={"labels": {"long": "x" * 63, "empty": ""}})
        with pytest.raises(Invalid):
            await kube.create(CONFIG_MAP, "x", metadata={"labels": {"k": value}})

    async def test_second_controller_is_invalid(self, kube):
        owners = [await kube.create(CONFIG_MAP, name) for name in ("one", "two")]
        with pytest.raises(Invalid, match="Only one reference"):
            await kube.create(CONFIG_MAP, "x", metadata=owned_by(*owners, controller=True))
