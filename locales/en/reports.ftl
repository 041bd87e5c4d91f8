# Generated reports: the words that they share.

doc-language = en-GB

doc-column-number = No.
doc-column-organisation = Organisation
doc-column-person = Representative

## Papers on the cluster's letterhead
chart-full-size = Open at full size
