"""One ballot, whether it is held in a hall or remotely: its form, its screens and voting.

* `forms` and `record`: preparing, editing, deleting and cancelling it.
* `withdrawal`: tells the roll that one of several remote questions was deleted or cancelled.
* `resolutions`: reads the resolution of a choice. `legal_form`: the ready-made ballot.
* `cards`: its one page, with `voting_page` while it is open and `result_page` once it is counted.
* `details` and `downloads`: its details page and its file.
* `views`, `question`, `results` and `roll_changes`: the parts that other screens show too.
* `voting`: the voting buttons and the receipt. `voters` says what a user may see and cast.
* `hall`: sends an open ballot to the representatives who are in the hall.
* `typed`: answers typed votes and tracking codes. Typed words never cast a vote.
* `verification`: reports ballots that differ from the journal.
* `restore`: cancels the voting that a restored backup has interrupted.

Votes are saved in `assembly.operations` and counted in `assembly.counting`.
"""
