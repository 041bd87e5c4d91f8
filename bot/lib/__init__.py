"""Helpers that know nothing of requests, screens or the database, so anything may import them.

`parsing` reads what people type, `vocabulary` has the words that parsers look for, and `reports`
reads and writes files: Word, spreadsheets, calendars and charts.
"""
