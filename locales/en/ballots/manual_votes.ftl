# Votes entered by an organiser.

hands-button = Show of hands
hands-remote-button = Enter a vote
hands = <b>Votes from the hall.</b> Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”.
    { $question }
hands-remote = <b>How was the vote cast?</b> Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”.
    { $question }
hands-entered = Choose an option, then the organisations that raised a hand for it. Those that voted themselves are not listed.
    { $lines }
hands-left = Still without a vote: { $left }
hands-nobody = There are no votes to enter yet: no one is checked in. Use the check-in list to record attendees.
hands-who = <b>Who chose “{ $choice }”?</b> Press the names of the organisations. Each will be notified immediately and can change its vote while the ballot is open.
hands-rest = All others ({ $count }): “{ $choice }”
hands-attendance-changed = The list of those present has changed, so no votes were entered. Check it and try again.
hands-by-phone = By phone
hands-by-paper = On paper
hands-other-way = Change method
hands-who-voted = <b>{ $way }: who voted?</b> Press the number of the organisation. It will be notified immediately and can change its vote while the ballot is open.
hands-all-voted = <b>There is nothing left to enter:</b> every organisation has already voted.
hands-what = <b>How did { $name } vote?</b> { $way }.
hands-done = <b>Vote entered: { $name } — “{ $choice }”.</b>
hands-told = <b>An organiser has entered a vote: { $name } — “{ $choice }”.</b>
    Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”. { $ground ->
        [hand] It was entered from a hand raised at the meeting.
        [paper] It was entered from a paper ballot.
       *[phone] It was entered from a phone call.
    } If it is wrong, change it before the ballot closes. { $until }
hands-not-there = This organisation is not checked in at the meeting, or has no vote in this ballot. Check it in, then enter the vote again.
hands-voted-itself = { $name } has already voted: its own vote stands.
