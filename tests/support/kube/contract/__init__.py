"""What triad relies on in Kubernetes, as tests that run on both the real control plane and the in-memory one.

Each module has one class of tests, which need only the fixture `kube`, a `Session`. They are run by
tests/integration/kube/test_contract.py and tests/unit/common/testing/kubernetes/test_api_contract.py.
"""

import pytest

pytest.register_assert_rewrite(
    *(f"{__name__}.{name}" for name in ("apply", "deletion", "reads", "workloads", "writes"))
)
