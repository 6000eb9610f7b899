"""The places that hold the history of a cluster: the current one of each schedule, and the former ones."""
