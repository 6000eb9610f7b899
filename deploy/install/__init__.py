"""Install the operators and observe a cluster from outside, as a user with kubectl would.

The demo, the end-to-end tests and the chaos tests build on this package. It uses the official Kubernetes client and
none of the operators' logic, so it checks them independently.
"""
