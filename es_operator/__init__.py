"""The Elasticsearch operator."""

import common  # noqa: F401 - installs the aliases of released names
