"""The core that the three operators share."""

from common import compat

compat.install()
