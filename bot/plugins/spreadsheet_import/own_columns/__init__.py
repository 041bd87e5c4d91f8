"""Importing the columns of a sheet that are none of the built-in ones, as staff's own columns.

* `headings`: the name, unit and year in a heading; which column of the register it stands for;
  the headings of the export.
* `cells`: the kind of a new column, judged by its cells; reading one cell.
* `offers`: what each column of the sheet would become, with staff's answers applied.
* `planning`: the values that would be added or replaced, and the cells that cannot be read.
* `models`: that plan. `views` shows it in the preview, and `services` applies it.

Nothing is guessed. What is ambiguous or in another unit is asked about in the preview, and without
an answer is left out, with a task. An empty cell never clears a value.
"""
