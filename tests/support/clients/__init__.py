"""Clients of an etcd cluster that write, read and watch while something happens to it, and then judge what they saw.

`Load` runs them; `connection` is how they dial and retry; `checks` say what a history may not hold. What is checked is
what etcd promises (https://etcd.io/docs/latest/learning/api_guarantees/): acknowledged writes last, requests are
linearizable, watches miss nothing and come in order.
"""
