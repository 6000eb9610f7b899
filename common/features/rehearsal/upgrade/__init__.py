"""Makes a version change wait until its rehearsal has passed."""
