"""The manifests and the client of each application."""

from tests.chaos.histories.applications.elasticsearch import Elasticsearch
from tests.chaos.histories.applications.etcd import Etcd
from tests.chaos.histories.applications.postgres import Postgres
from tests.chaos.histories.applications.prometheus import Prometheus

APPLICATIONS = {"etcd": Etcd, "prometheus": Prometheus, "elasticsearch": Elasticsearch, "postgres": Postgres}
