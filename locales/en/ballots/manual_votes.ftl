# Votes entered by an organiser.

manual-button = Show of hands
manual-remote-button = Enter a vote
manual-votes = { $way }: who voted?
manual-remote = How was the vote cast?
manual-left = Still without a vote: { $left }
manual-nobody = There are no votes to enter yet: no one is checked in. Use the check-in list to record attendees.
manual-rest = All others ({ $count }): “{ $choice }”
manual-rest-sure = Enter “{ $choice }” for all others ({ $count })?
manual-rest-effect = Each organisation is notified. Until the ballot closes, an entered vote can be changed, but not removed.
manual-rest-yes = Yes, enter the votes
manual-attendance-changed = The list of those present has changed, so no votes were entered. Check it and try again.
manual-by-phone = By phone
manual-by-paper = On paper
manual-all-voted = <b>There is nothing left to enter:</b> every organisation has already voted.
manual-what = How did { $name } vote?
manual-done = <b>Vote entered: { $name } — “{ $choice }”.</b>
manual-not-there = This organisation is not checked in at the meeting, or has no vote in this ballot. Check it in, then enter the vote again.
manual-cannot-vote = This organisation cannot vote in this ballot: it is not on the list of voters, or its participation has ended.
manual-voted-itself = { $name } has already voted: its own vote stands.
manual-by-hand = By show of hands
manual-hint = Those that voted themselves are not listed. Each organisation is notified and can dispute the entry.
manual-question = Ballot No. { NUMBER($number, useGrouping: 0) }: { $question }
