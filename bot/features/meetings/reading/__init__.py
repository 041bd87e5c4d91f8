"""Reads an organiser's own message into the form that calls or moves a meeting."""
