from tests.conformance.conftest import only_declared_exceptions, shared_start  # noqa: F401
