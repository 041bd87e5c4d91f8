# Generated reports: words that they share, and the comparison of versions.

doc-language = en-GB

doc-column-number = No.
doc-column-organisation = Organisation
doc-column-person = Representative

doc-column-who = Responsible
doc-column-due = Due

## Papers on the cluster's letterhead
chart-full-size = Open at full size
