"""What `triad plan` knows about ElasticsearchUsers."""

from es_operator.rules import user_policy

POLICY = user_policy.POLICY
