"""Every field that is not reported as ignored has an effect, and every value that `crd-diff` knows is accepted."""

from __future__ import annotations

import pytest

from tests.parity.field_audit import EXAMPLES, KINDS, Audit

pytestmark = pytest.mark.timeout(300)


@pytest.mark.parametrize("kind", KINDS)
def test_fields_are_read_and_values_are_accepted(kind: str) -> None:
    with Audit(kind) as audit:
        invisible = tuple(EXAMPLES["invisible"])
        rejected = tuple(EXAMPLES["rejected"].get(kind, ()))
        unread = [path for path in audit.unread_fields() if not (path.endswith(invisible) or path.startswith(rejected))]
        assert unread == [], "act on these fields, or list them in prom_operator/api/ignored.py"
        assert audit.rejected_values() == [], "handle these values, or remove them from prom_operator/api/values.py"
