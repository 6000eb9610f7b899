"""Users as resources.

The reconciler of a user resource writes its Secret. The reconciler of the cluster creates and deletes the accounts, so
deleting a resource revokes access without a finalizer.

The user kinds are optional: an operator runs without their CRDs or RBAC rules, which may be installed later.
"""
