"""Charts: from a feature's plain data to a picture for a page of A4, the site or the chat.

1. A feature fills in a kind of `chart.Chart`, with labels that are still to be translated.
2. The translated chart lays itself out as a `drawing.Drawing`: shapes, in millimetres. That step is
   pure, so tests check the geometry without a picture. `text` measures and wraps the labels.
3. `png` paints the shapes with Pillow, in the child process of `bot.lib.reports.render_process`.

`gantt` is the chart of the road map, and `time_axis` cuts its days into weeks, months or years.
`stored` lists the kinds of chart, and restores one from a queued message.
`fonts/` holds DejaVu Sans 2.37, unchanged, with its licence.
"""
