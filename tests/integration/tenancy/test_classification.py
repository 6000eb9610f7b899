"""A new kind, or a new field that may reach beyond its namespace, needs a decision before users get it.

This reads the types from which the CRDs are generated, since the CRDs omit some fields that the operators decode.
"""

import re
from pathlib import Path

import yaml
from msgspec import inspect

from tests.integration.tenancy.kinds import GUARDED, KINDS, SPECS, VERSIONS, name_of

REACHES = re.compile(r"[Nn]amespace|(\b|[-_])files?$|Files?$|[Pp]aths?$|Dir$|SDConfigs$|issuer|provisioner|^template$")
CREDENTIAL = re.compile(r"(password|token|credentials|(secret|access|api)-?key)$", re.I)


def sensitive_fields(type_, path=""):
    match type_:
        case inspect.Metadata():
            yield from sensitive_fields(type_.type, path)
        case inspect.UnionType():
            for member in type_.types:
                yield from sensitive_fields(member, path)
        case inspect.CollectionType():
            yield from sensitive_fields(type_.item_type, f"{path}[]")
        case inspect.DictType():
            yield from sensitive_fields(type_.value_type, f"{path}[]")
        case inspect.StrType() if CREDENTIAL.search(path):
            yield path
        case inspect.StructType():
            for field in type_.fields:
                child = f"{path}.{field.encode_name}".lstrip(".")
                if REACHES.search(field.encode_name):
                    yield child
                yield from sensitive_fields(field.type, child)


def test_every_kind_is_classified():
    assert KINDS.keys() == SPECS.keys(), "Review the kind, then add it to user-roles.yaml, docs/security.md and SPECS"


def test_every_sensitive_field_is_guarded_or_has_a_reason():
    found = {(name_of(kind), path) for kind in VERSIONS for path in sensitive_fields(inspect.type_info(kind.spec))}
    guarded = {(kind, field) for _, kind, field, _ in GUARDED}
    reasons = yaml.safe_load(Path(__file__).with_name("unguarded.yaml").read_text())
    explained = {
        (kind, field)
        for entries in reasons.values()
        for kinds, fields in entries.items()
        for kind in kinds.split()
        for field in fields.split()
    }
    assert found - guarded == explained, "Guard the field and add it to GUARDED, or give a reason in unguarded.yaml"
