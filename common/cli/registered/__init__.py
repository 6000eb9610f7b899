"""Gives the commands to the applications that installed packages register."""
