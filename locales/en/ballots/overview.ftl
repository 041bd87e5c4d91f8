# Ballot list and card.

ballot-missing = Ballot not found. All ballots: /ballots.

ballots-list = <b>Ballots</b>
    Choose a ballot to see its details.
ballots-none = <b>There are no ballots yet.</b> When one opens, the representatives of voting organisations will receive a message.
ballots-back = All ballots
ballot-list-line = { $state ->
        [ahead] Soon: { $title }
        [open] <b>{ $title }</b> (open)
       *[over] { $title } (over)
    }
ballot-prepared-line = Draft: { $title }
ballot-decisions = Decisions
ballot-guide = Legal forms
ballot-new = New ballot

ballot-head = <b>Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”</b>
    { $question }
ballot-head-ahead = <b>Ballot “{ $title }”</b>
    { $question }
ballot-at-item = Item { $item } on the meeting’s agenda.
ballot-option = — { $option }
ballot-opens = It opens on { $at }. { $until } The representatives of voting organisations will receive a message.
ballot-until = You can vote until { $at }.
ballot-until-or-earlier = You can vote until { $at }. The organisers may close the ballot earlier.
ballot-until-by-hand = The organisers will close the ballot.
ballot-until-minutes = { $minutes ->
        [one] Voting will last { $minutes } minute after opening.
       *[other] Voting will last { $minutes } minutes after opening.
    }
ballot-is-open = The ballot is open. { $until }
ballot-turnout = Voted so far: { $took_part } of { $eligible }.
ballot-turnout-at-meeting = Voted so far: { $took_part }; present at the meeting: { $present } of { $eligible }.
ballot-roll = The list of organisations entitled to vote was fixed when the ballot opened and does not change. The result will arrive after the ballot closes.
ballot-check = Verify voter list
ballot-checked = { $state ->
        [same] <b>Nothing has changed since the ballot opened:</b> the question, the counting rules and the list of organisations entitled to vote are the same.
       *[changed] <b>The question, the counting rules or the list of organisations entitled to vote changed after the ballot opened.</b> Tell the organisers.
    }
    Checksum: <code>{ $checksum }</code>. It was calculated when the ballot opened and would be different if a single word were changed. To check for yourself, write it down and compare it after the ballot closes.
ballot-more = Details
ballot-rules-of = <b>How votes are counted: “{ $title }”</b>
ballot-being-counted = Voting is over. The votes are being counted, and the result will arrive as a message.
ballot-option-association = Association
ballot-option-ano = ANO
ballot-option-ooo = LLC (OOO)
ballot-option-nao = JSC (non-public)
ballot-option-fund = Foundation
ballot-option-hoz_partnership = Economic partnership
ballot-option-existing_org = Existing organisation
ballot-option-other = Another form

ballot-open-card = View ballot
ballot-progress = Progress
ballot-subject = ballot “{ $title }”

task-ballot-ahead = the ballot “{ $title }” will open on { $at }
task-ballot = vote on behalf of { $name }: ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”
