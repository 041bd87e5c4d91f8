"""Helpers that know nothing of requests, screens or the database, so anything may import them.

`parsing` reads what people type, and `reports` reads and writes files: Word, spreadsheets,
calendars and charts.
"""
