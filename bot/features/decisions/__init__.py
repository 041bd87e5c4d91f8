"""The register of decisions, repeals and dissents.

Nothing here adds a decision: `finalise` in `assembly.operations.ballots` does when a result
becomes final, and `minutes.register` does for typed resolutions when their minutes are signed.

* `wording`: the words of a resolution, and how a decision is cited.
* `typed`: finds the resolutions in an item's notes.
* `register`, `page`: the list of decisions, and the screen of one. `handlers`: their routes.
* `milestones`: the offer to mark the milestone that a decision completes.
* `dissents`, `views`: dissents, and their lines and buttons on other screens.
"""
