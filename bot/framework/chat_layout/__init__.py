"""Lays out a screen as a chat message that fits a phone, so that no view has to count lines.

"The chat's rules" in CONTRIBUTING.md lists what the layout does by itself.
"""
