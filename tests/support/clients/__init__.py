"""etcd clients that write, read and watch during a disruption, and then check the recorded history.

`Load` runs the clients, `connection` dials and retries, and `checks` verifies etcd's API guarantees
(https://etcd.io/docs/latest/learning/api_guarantees/): acknowledged writes are durable, requests are linearizable, and
watches are complete and ordered.
"""
