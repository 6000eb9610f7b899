"""Which spec is in effect: the accepted one, what it retains, and the parts of an edit that are held back."""
