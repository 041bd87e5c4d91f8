# The board of needs and their part of the weekly digest.

needs = Needs
needs-all = All needs
needs-none = Nobody is looking for anything yet. For a new need, the bot suggests likely partners at once.
need-column = Need
need-owner = Who needs it
need-of-project = { $name }, project “{ $project }”
need-sought-by = Needed by { $owner }
need-open-owner = Organisation’s profile
need-add = Add a need
need-choose-owner = Whose need is it?
need-added = { $count ->
        [1] Need added
       *[other] Needs added
    }
need-added-hint = Likely partners will hear of it in Monday’s digest. You can request contact now, from a participant’s profile.
need-added-unmatched = All participants can see it on the board. The bot matches words, so another wording may help.
need-close = Close the need
need-closed = The need “{ $need }” is closed.
need-gone = This need has been closed or reworded.
need-exists = This need is already listed. Enter another one.
need-no-room = The list of needs is full. Characters over the limit: { $excess }. Shorten the text, or first close old needs: /cooperation.

question-need = <b>What do you need from other participants?</b> For example: sterile packaging. Put each need on its own line.
question-project_need = <b>What does the project need?</b> For example: a clinical trial site. Put each need on its own line.
form-name-need = new need
form-name-project_need = project need

needs-digest = Participants need something that you may offer
needs-digest-more = And { $count } more: /cooperation
