# Votes entered by an organiser.

manual-button = Show of hands
manual-remote-button = Enter a vote
manual-votes = <b>Votes from the hall.</b> Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”.
    { $question }
manual-remote = <b>How was the vote cast?</b> Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”.
    { $question }
manual-entered = Choose an option, then the organisations that raised a hand for it. Those that voted themselves are not listed.
    { $lines }
manual-left = Still without a vote: { $left }
manual-nobody = There are no votes to enter yet: no one is checked in. Use the check-in list to record attendees.
manual-who = <b>Who chose “{ $choice }”?</b> Press the names of the organisations. Each will be notified immediately and can change its vote while the ballot is open.
manual-rest = All others ({ $count }): “{ $choice }”
manual-attendance-changed = The list of those present has changed, so no votes were entered. Check it and try again.
manual-by-phone = By phone
manual-by-paper = On paper
manual-other-way = Change method
manual-who-voted = <b>{ $way }: who voted?</b> Press the number of the organisation. It will be notified immediately and can change its vote while the ballot is open.
manual-all-voted = <b>There is nothing left to enter:</b> every organisation has already voted.
manual-what = <b>How did { $name } vote?</b> { $way }.
manual-done = <b>Vote entered: { $name } — “{ $choice }”.</b>
manual-notice = <b>An organiser has entered a vote: { $name } — “{ $choice }”.</b>
    Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”. { $ground ->
        [hand] It was entered from a hand raised at the meeting.
        [paper] It was entered from a paper ballot.
       *[phone] It was entered from a phone call.
    } If it is wrong, change it before the ballot closes. { $until }
manual-not-there = This organisation is not checked in at the meeting, or has no vote in this ballot. Check it in, then enter the vote again.
manual-voted-itself = { $name } has already voted: its own vote stands.
