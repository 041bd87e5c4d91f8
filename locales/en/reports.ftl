# Generated reports: words that they share, and the comparison of versions.

doc-language = en-GB

doc-column-number = No.
doc-column-organisation = Organisation
doc-column-person = Representative

doc-column-who = Responsible
doc-column-due = Due

doc-changes-added = Words added: { $count }
doc-changes-removed = Words removed: { $count }
doc-changes-none = The text has not changed.
doc-changes-omitted = The comparison is too long to show in full. Changed paragraphs left out: { $count }
doc-changes-scope = Only changed paragraphs are shown. Formatting, pictures, headers, footers, the table of contents and automatic numbers were not compared.

## Papers on the cluster's letterhead

# The CLDR pattern for a month in a table.
paper-month-pattern = MMM y
paper-table = Table { $number }. { $title }
paper-figure = Figure { $number }. { $title }
