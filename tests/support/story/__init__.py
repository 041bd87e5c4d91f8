"""A cluster's story, played in a browser on the shipped sandbox, from an empty cluster.

* `steps`: the story itself. Start reading at `play`.
* `cast`: its people and dates. `texts`: what they type, in each language.
* `tabs`: what a person can see and press, in the chat and on the website.

tests/system/browser/test_story.py plays it as a test, and `tests.support.screenshots` for pictures.
"""
