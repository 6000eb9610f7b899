"""Chaos test: injects faults into etcd and kills the other applications' pods while clients run.

Run `python -m tests.chaos` with DURATION (seconds) and SEED. It uses the cluster of KUBECONFIG or the local cluster,
and the pod network must be reachable from this machine. Node and network faults need the local cluster; elsewhere they
are reported as skipped.

`python -m tests.chaos histories` issues users' actions instead of faults.
"""
