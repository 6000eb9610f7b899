"""The act phase: executes the calls of a plan after rechecking their preconditions."""
