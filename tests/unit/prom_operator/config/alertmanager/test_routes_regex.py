import pytest

from common.workload.version import Version
from prom_operator.api.alertmanager_config import Matcher
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.routes import matchers
from prom_operator.config.errors import ConfigError


def test_regex_syntax_depends_on_the_version() -> None:
    spec = [Matcher(name="a", value="(?<n>x)", regex=True)]
    assert matchers(spec, "m", AlertmanagerContext(namespace="ns", version=Version(0, 28, 0))) == ['a=~"(?<n>x)"']
    with pytest.raises(ConfigError, match="needs"):
        matchers(spec, "m", AlertmanagerContext(namespace="ns", version=Version(0, 25, 0)))
