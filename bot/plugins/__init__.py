"""What the four jobs can do without. Each folder can be deleted, or switched off with PLUGINS.

A plug-in may import the core and the plug-ins that it needs. The core names none of them, and finds
these files in a plug-in's folder:

* `__init__.py`: a docstring that says what it adds, and `NEEDS`, the plug-ins that it imports.
* `handlers.py`: `FEATURE`, with its routes, record types and hooks.
* `locales/ru/*.ftl` and `locales/en/*.ftl`: its texts.
* `*.sql`, at any depth: its named queries, if it has any.
* `charts.py`: `KINDS`, its own kinds of chart, if it has any. See `bot.lib.charts.stored`.
* `demo.py`: `STEPS`, its part of the demo, if it has one. See `bot.sandbox.demo.scene`.
* `console.py`: `EXPORTS`, if it has files other than tables to export. See `bot.app.admin.exports`.

Its tables are created by the core's chain of migrations, and its tests are in `tests/plugins/NAME`.
"""
