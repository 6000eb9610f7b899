"""A minimal stateful operator that opts in to all of the core's data safety mechanisms."""
