"""The annual report: one Word file about one year, for staff.

The report on a past year shows that year, not today, so most of this package rebuilds the past from
the activity log, the histories of records and the minutes. What they cannot tell is left out.

* `membership` finds the participants at a year's end, and who came and went.
* `history` does the same for links, projects and milestones.
* `comparison` decides whether a column may be added up for two years.
* `report` reads all of it within the request.
* `document` lays it out afterwards, with `figures` and `chronicle` for those two chapters.
* `forms` and `handlers` ask for the year and for its two texts, which are stored. The file is not.
"""
