"""Opens an uploaded file: `sheets` gives its rows, with `styles` and `number_formats`."""
