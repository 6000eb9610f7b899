"""What `triad plan` knows about EtcdUsers."""

from etcd_operator.rules.security.user_policy import USER_POLICY

POLICY = USER_POLICY
