"""Recognizing a permanent loss of quorum, and recovering from it."""
