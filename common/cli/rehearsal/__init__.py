"""`triad rehearse`: tries an edit on a disposable copy of a cluster."""
