"""Restarting, resizing and stopping nodes."""
