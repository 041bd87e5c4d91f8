"""Reading and comparing Word (DOCX) files.

Uploaded files are untrusted, so the rest of the bot parses them only through `process`, which runs
the parser in a child process with limited memory and processor time. From the bottom up:

* `rules`: the results, and the limits on their size.
* `package`: recognises the format, and opens the XML parts.
* `styles`: heading levels, formatting and automatic numbers.
* `paragraphs`: turns the XML into lines of text.
* `outline`: decides which lines are headings.
* `comparison`: pairs the lines of two files, and finds the words that differ.
* `reader`: extracts the text of a version, and the remarks in a file that a reviewer returned.

`changes` goes the other way: it writes a comparison as a Word file.
"""
