"""Classes: the defaults and limits that a platform team sets once for many clusters."""
