"""The recoverability report of `triad report`."""
