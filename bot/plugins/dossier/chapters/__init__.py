"""The numbered chapters of the dossier, one in each module.

Each module has `add_chapter(chapters, contents)`, which starts no chapter if it has no data.
`document` calls them in the order in which they are printed.
"""
