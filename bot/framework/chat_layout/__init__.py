"""Lays out a screen as a chat message: its text, one fold, a page of its list and its keyboard.

"The chat's rules" in docs/contributing/building-a-screen.md lists what the layout does by itself.
"""
