# Creating and opening a ballot.

ballot-roll-empty = There is no one to vote: no accepted participant has a vote yet. Accept some applications first.
ballot-closes-too-early = The ballot must close after it opens, but you chose { $at }. Enter a later time.
ballot-too-few-options = There are too few options: at least { $fewest } are needed. Add some more.
ballot-same-options = Two options are the same. Give them different names.

ballot-opened = Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }” is open
ballot-who-votes = Each organisation has one vote.
ballot-who-votes-there = Each organisation has one vote; to vote, it must have checked in at the meeting.
ballot-not-opened = The ballot “{ $title }” did not open
ballot-not-opened-body = { $why }
    It is a draft again.

form-name-ballot = a new ballot
form-send-ballot = Done
question-ballot_kind = <b>What kind of ballot is it?</b> A proposal is adopted or rejected. Options and candidates are marked, or ranked in order of preference. For the legal form the options are ready: one choice may need a run-off, a ranking takes one round.
label-ballot_kind = Kind
ballot-kind-for_against = A proposal
ballot-kind-single_choice = One of several options
ballot-kind-legal_form = Legal form
question-ballot_title = <b>A short title,</b> up to 80 characters. For example: Participation agreement.
label-ballot_title = Title
question-ballot_question = <b>What is being decided?</b> Write the text of the decision or the question, up to 500 characters. It cannot be changed once the ballot has opened.
label-ballot_question = Question
question-ballot_options = <b>The options or candidates, one per line,</b> from 2 to 20. “Abstain” is added automatically.
label-ballot_options = Options
question-ballot_rules = <b>How should votes be counted?</b> The cluster’s rules are in /settings. Each other choice changes only the majority or only the quorum; if a rule is weaker, the ballot and its result say so. Rules marked “of all” count a share of all organisations entitled to vote; the others, of those that voted or, at a meeting, are present.
label-ballot_rules = Rule
ballot-rules-ordinary = Majority
ballot-rules-two_thirds = Two thirds
ballot-rules-three_quarters = Three quarters
ballot-rules-unanimous = Unanimous
ballot-rules-of_all = Majority of all
ballot-rules-two_thirds_of_all = Two thirds of all
question-ballot_opens = <b>When should it open?</b> Choose an option or enter the day and time: “5 July 9:00”, “Monday 9am”. At a meeting, an organiser opens the ballot when its agenda item is reached.
label-ballot_opens = Opening
ballot-opens-now = Immediately
ballot-opens-at_meeting = At a meeting
ballot-opens-at-item = at the meeting on { $at }, agenda item { $item }
ballot-which-meeting = At which meeting?
ballot-which-item = Which agenda item is it for?
question-ballot_lasts = <b>How long should voting at the meeting last?</b> Choose an option or enter the number of minutes, up to 60. The ballot then closes automatically; an organiser can also close it earlier.
label-ballot_lasts = Duration
ballot-lasts-by_hand = Close manually
ballot-lasts-5 = 5 minutes
ballot-lasts-10 = 10 minutes
ballot-lasts-minutes = { $minutes } min after opening
ballot-minutes-shape = Enter a number of minutes from 1 to { $most }, or press a button.
ballot-no-meeting-ahead = No meetings are planned. Schedule a meeting first (/meetings) or choose another opening time.
ballot-meeting-over = This meeting is over or has been cancelled. Choose another opening time for the ballot.
ballot-secret-too-late = The meeting is over, so members cannot vote in secret here. To record a vote held on paper, open the ballot in /ballots and choose “Edit”, “Procedure”, “On paper at the meeting”.
ballot-meeting-changed = The meeting was changed while you were answering. Choose the opening time again.
ballot-meeting-not-begun = The ballot is opened at the meeting, once it has begun and check-in is open. The meeting begins on { $at }.
question-ballot_closes = <b>When should it close?</b> Enter the day and time. Once the ballot has opened, you can only extend it, once.
label-ballot_closes = Closing
ballot-closes-by_hand = A week after opening

ballot-preset-title = Legal form
ballot-preset-question = Which legal form do you support for the cluster’s management organisation?
ballot-too-many-options = There are too many options: the limit is { $most }. Combine similar ones and send the list again.
ballot-option-too-long = One of the options is longer than { $longest } characters and does not fit on a button. Shorten it and send the list again.

ballot-prepared = <b>Check the ballot and open it.</b> Only organisers can see it so far.
ballot-prepared-at = <b>Check the ballot.</b> Only organisers can see it so far. Open it at the meeting when its agenda item is reached: the button will appear under “Manage meeting”.
ballot-rescheduled = The time or place of this ballot’s opening has just been changed. Here is the current status.
ballot-item-pending = Item { $item }: the ballot “{ $title }” is ready to be opened.
ballot-item-open = <b>Item { $item }: ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }” is open.</b> { $turnout }
ballot-item-over = Item { $item }: ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }” — { $verdict }.
ballot-start-sure = Open the ballot “{ $title }”?
ballot-start-sure-body = { $present } of { $eligible } have checked in: there is no quorum. Unless more participants check in before the ballot closes, there will be no result.
ballot-start-yes = Open it anyway
ballot-look = Item { $item }: { $title }
ballot-released = The ballot “{ $title }” was not opened: the meeting { $state ->
        [cancelled] has been cancelled
       *[closed] is over
    }
ballot-released-body = It was planned for the meeting “{ $meeting }” and is now a draft again: open it separately, move it to another meeting or delete it.
ballot-opens-manually = as soon as you press “Open now”
ballot-would-vote = { $count ->
        [one] { $count } organisation will be able to vote: the list is fixed when the ballot opens.
       *[other] { $count } organisations will be able to vote: the list is fixed when the ballot opens.
    }
ballot-days-off = Public holidays ({ $days }) fall within the voting period: allow participants more time if they need it.
ballot-open-now = Open now
ballot-open-at = Schedule opening
ballot-change = Edit
ballot-discard = Delete
ballot-discard-sure = Delete the ballot “{ $title }”? It cannot be restored.
ballot-discard-yes = Yes, delete it
ballot-discard-done = The ballot “{ $title }” has been deleted.
ballot-discarded = This ballot no longer exists: it was deleted. All ballots: /ballots.
ballot-scheduled = <b>The ballot “{ $title }” will open on { $at }.</b> { $until }
ballot-opened-now = <b>The ballot “{ $title }” is open.</b> { $until }
ballot-not-draft = This ballot is already scheduled or open. Here is the current status.

# Reason for voting on an item added after the notice.

form-name-ballot_added = the reason for a vote
question-ballot_added = <b>Why is the meeting deciding this item?</b> It was not in the meeting notice, or was worded differently. A decision on such an item is void unless everyone takes part in the meeting (Civil Code, Art. 181.5). Enter the reason given by the chair: it will go into the minutes, and the ballot will open.

# Quick votes during a meeting.


ballot-unschedule = Cancel opening
ballot-unscheduled = The opening of ballot “{ $title }” has been cancelled. The ballot is a draft again.
ballot-not-ahead = The opening can be cancelled only before the ballot opens. Here is the current status.
ballot-meeting = Meeting
ballot-meeting-line = { $title }, { $at }
ballot-agenda-item = Agenda item
ballot-choose-forms = Choose options
ballot-forms = Ballot options
ballot-forms-body = Untick those that you do not need. At least two must stay.
ballot-form-option = { $is_offered ->
        [1] ☑
       *[0] ☐
    } { $option }
ballot-options-fixed = Options can be chosen only in the first round of a ballot on the legal form.
ballot-subject-fixed = The kind, question, options and seats of this ballot come from what it decides or from its previous round, so put them back. To ask something else, create a new ballot.
ballot-run-off-announced = Participants were told when the run-off is held, so it can only be postponed or lengthened, and not moved to a meeting. First set it to close no earlier than { $closes }, then to open no earlier than { $opens }.
ballot-subject-busy = Wait for the result of “{ $title }”.
ballot-for-contact = You are a contact, so this is for your information. Your organisation’s representative votes.
