"""The fields of an EtcdRestore that restore selected keys."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct

from common.sdk import Label, doc

MAX_SELECTORS = 64
KeyText = Annotated[str, Meta(min_length=1, max_length=1024)]
Outcome = Literal[
    "Recreate", "Overwrite", "Delete", "Unchanged", "SkipModified", "SkipNewer", "SkipExpired", "SkipConflict",
    "SkipTooLarge",
]  # fmt: skip


class KeyRestore(Struct, rename="camel", frozen=True, kw_only=True):
    """The keys to write into the running cluster. By default, only missing keys are recreated."""

    # An operator that does not know these fields ignores them. It then finds no cluster, instead of rolling one back.
    cluster_name: Annotated[Label, doc("Name of the running cluster in the same namespace.")]
    prefixes: Annotated[
        list[KeyText],
        Meta(max_length=MAX_SELECTORS),
        doc(r"Selects the keys with these prefixes. In a key or a prefix, \xff stands for the byte 0xff."),
    ] = []
    names: Annotated[list[KeyText], Meta(max_length=MAX_SELECTORS), doc("Selects exactly these keys.")] = []
    all_keys: Annotated[bool, doc("Selects every key.")] = False
    overwrite: Annotated[bool, doc("Also replace the keys that have another value now.")] = False
    delete_newer: Annotated[bool, doc("Also delete the selected keys that the backup does not have.")] = False
    include_expired: Annotated[bool, doc("Also restore the keys whose lease has ended. They get no lease.")] = False
    into_prefix: Annotated[
        KeyText | None, doc("Put this before each key, to inspect the data. The copies get no lease.")
    ] = None
    unchanged_since: Annotated[
        Annotated[int, Meta(ge=1, le=2**63 - 1)] | None,
        doc("Overwrite or delete no key that was written after this revision, such as a preview's revisionBefore."),
    ] = None
    preview: Annotated[bool, doc("Only report what the restore would do.")] = False
    undo: Annotated[
        bool, doc("Revert the restore whose status.undoKey is source.key, except for the keys written since.")
    ] = False

    def __post_init__(self) -> None:
        selects = self.prefixes or self.names or self.all_keys
        changes = self.overwrite or self.delete_newer or self.include_expired or self.into_prefix
        if self.undo and (selects or changes):
            raise ValueError("undo reverts a whole restore; remove all fields but unchangedSince and preview")
        if not (selects or self.undo):
            raise ValueError("no key is selected; set prefixes, names or allKeys")
        if self.all_keys and (self.prefixes or self.names):
            raise ValueError("allKeys cannot be combined with prefixes or names; remove one of them")


class KeyGroup(Struct, rename="camel", frozen=True, kw_only=True):
    """The keys that a restore treats alike."""

    outcome: Annotated[Outcome, doc("What the restore does with these keys, or in a preview would do.")]
    count: Annotated[int, doc("Number of keys.")]
    first: Annotated[str, doc("The first of the keys, shortened if it is long.")]
    last: Annotated[str, doc("The last of the keys, shortened if it is long.")]
