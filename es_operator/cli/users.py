"""What `triad plan` knows about ElasticsearchUsers."""

from es_operator.users import policy

POLICY = policy.POLICY
