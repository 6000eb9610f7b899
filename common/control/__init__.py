"""The reconcile loop (observe, analyze, act) with its work queue, plans, conditions, events and metrics."""
