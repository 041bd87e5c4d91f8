"""Takes the documentation's pictures. Run `make screenshots`.

All pictures go to build/pictures as `<name>.<language>.png`, with the animation
`story.<language>.webp`. Those that a document shows are copied to docs/pictures: to add one, refer
to it there and run this again. `python -m tests.support.screenshots en --only tasks` does a part.

* `names`: every picture, and what it shows.
* `camera`: how a page, a chat or a Word file becomes a picture.
* `animation`: the story in a few frames. The story itself is `tests.support.story`.
* `tasks`: the way to each task page's picture in the demo cluster. `texts`: what is typed there.
"""
