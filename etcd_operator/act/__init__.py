"""Effects: executes the calls of a plan after checking their preconditions."""
