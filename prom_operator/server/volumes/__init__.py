"""The replicas' volumes: their expansion and moves, and the Jobs that mount them."""
