"""One ballot, whether it is held in a hall or remotely: its form, its screens and voting.

The screens:

* `ballot_page`: its one page. From the top, that has the `question_heading`, and then the
  `voting_section` while it is open or the `result_section` once it is counted.
* `voter_card`: the card on which one organisation votes.
* `details_page`: its rules, roll and votes by name. `downloads` has its file.

Their parts, which notices and minutes show too: `options_panel`, `status_and_terms`,
`verdict_and_bars`, `roll_changes` and `links`.

The steps:

* `forms` and `record`: preparing, editing, deleting and cancelling it. The form begins with the
  kind, and asks only that kind's questions. `hall_form` is the one under an agenda item.
  `resolutions` reads the resolution of a choice, and `legal_form` is the ready-made ballot.
* `review`: what the form shows of its answers, above each question and at its end.
* `sending_to_phones`: sends an open ballot to the representatives who are in the hall.
* `voting`: casting a vote. `voters` says what a user may see and cast.
* `withdrawal`: tells the roll that one of several remote questions was deleted or cancelled.
* `code_lookup`: answers a typed tracking code. Typed words never cast a vote.
* `verification`: reports ballots that differ from the journal.
* `restore`: cancels the voting that a restored backup has interrupted.

The secretary holds a ballot in `meetings.hall`, or remotely in `absentee`. Votes are saved
in `assembly.operations` and counted in `assembly.counting`.
"""
