"""Writers of files: Word documents, spreadsheets, charts, calendars and QR codes.

A feature describes a document (`docx_model`, `layout`) or a chart (`bot.lib.charts`) as plain data.
`render_process` hands that data to a child process, in which `render_worker` makes the file with
`charts.png`, or with `docx_writer` and its parts `docx_text`, `docx_ruled_tables` and
`docx_column_widths`. That work would otherwise hold the GIL and delay every reply. `chart_cache`
keeps the recent pictures.

`paper` has the parts of what goes on the cluster's letterhead, and `text_width` estimates how wide
a line is.

`spreadsheet_writer`, `ical`, `html_page` and `qr` write the other formats in the calling process.
"""
