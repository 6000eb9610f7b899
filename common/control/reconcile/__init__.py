"""The reconcile loop: the queue, the planner, the executor and the records that it writes."""
