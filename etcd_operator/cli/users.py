"""What `triad plan` knows about EtcdUsers."""

from etcd_operator.users.policy import USER_POLICY

POLICY = USER_POLICY
