"""The register's columns are of the present, and a request takes answers after its deadline too."""

CLOSED = {"register_column": None, "figure_request": None}
