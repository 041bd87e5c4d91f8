# Issuing, signing and reading minutes. They serve absentee votes too, so they avoid "meeting".

minutes-all = Minutes
search-words-minutes-all = last latest
minutes-none = There are no minutes yet
minutes-none-hint = They appear here after the first meeting or remote ballot.
minutes-search = Title or number
minutes-title = Minutes No. { $number } of { $day }{ $edition ->
        [1] {""}
       *[other] , edition { $edition }
    }
minutes-number = Minutes No. { $number }{ $edition ->
        [1] {""}
       *[other] , edition { $edition }
    }
minutes-took-part = { $count } of { $of } { $of ->
        [one] organisation
       *[other] organisations
    } took part
minutes-draft = Draft minutes
minutes-draft-opening = Opening part
minutes-draft-edit = Edit the details
minutes-draft-present = Attendance and quorum
minutes-draft-no-items = There are no items yet.
minutes-draft-no-place = Not given
minutes-draft-asked-at-issue = To be given when the minutes are issued
minutes-draft-secretary-issues = Whoever issues the minutes
minutes-draft-hint = Under each item, type what was heard and decided, such as “Decided: approve the plan (8 for, 1 abstained)”. “Add the note” saves the notes of all items at once.
minutes-draft-labelled = <b>{ $label }</b>{ $text }
minutes-not-issued = The minutes are not issued yet
minutes-resolutions = Resolved
minutes-no-resolutions = These minutes have no resolutions. The agenda and the discussion are in their file.
minutes-are-advisory = { $count ->
        [1] This decision is only a recommendation: it does not bind the members.
       *[other] These decisions are only recommendations: they do not bind the members.
    }
minutes-clause = <b>{ $clause }.</b> { $text }
minutes-clause-caption = <b>{ $clause }. { $verdict }</b>
minutes-carried = Carried: { $count } of { $of } for
minutes-carried-unanimously = Carried unanimously
minutes-carried-secretly = Carried by secret ballot
minutes-carried-openly = Carried by open ballot
minutes-carried-without-vote = Adopted without a vote
minutes-elected = { $count } of { $of } elected, { $unfilled ->
        [one] one seat is
       *[other] { $unfilled } seats are
    } unfilled
minutes-without-quorum = Noted, but not a decision: there was no quorum
minutes-assignments = Assigned
minutes-assignment = { $assignee }, by { $due }
minutes-your-action-items = Your open action items from these minutes
minutes-other-results = Ballots without a resolution
minutes-dissents = { $count ->
        [1] Dissent
       *[other] Dissents
    }
minutes-dissent-by = { $name }, on “{ $question }”
minutes-dissent-entered = { $name }, entered by an organiser
minutes-dissent-caption = <b>Dissent of { $name }</b> ({ $subject })
minutes-on-clause = on { $clause }
minutes-on-question = on “{ $question }”
minutes-status-signed = Signed
minutes-status-unsigned = Not signed
minutes-status-automatic = No signature needed
minutes-status-replaced = Replaced
minutes-status-cancelled = Not in force
minutes-state-signed = The minutes are signed
minutes-state-scanned = The minutes are signed on paper
minutes-state-unsigned = The minutes are not signed yet
minutes-state-automatic = No signature is needed
minutes-state-outdated = The minutes are out of date
minutes-state-edited = The records have changed since the issue
minutes-state-cancelled = The minutes are not in force
minutes-line-not-issued = The minutes are not issued yet.
minutes-line-asked = { $name } has been asked to sign them.
minutes-line-paper = They are to be signed on paper, and all members will get the scan.
minutes-line-awaiting-scan = The scan is still being received. The minutes count as signed once it has arrived.
minutes-line-automatic = Enough members voted themselves, so the results are already final.
minutes-line-signed = { $name } · { $at }
minutes-signer-is-organiser = organiser
minutes-signer-is-guest = guest of the meeting
minutes-line-scanned = Scan uploaded by { $name } · { $at }
minutes-line-cancelled = Reason for the cancellation: { $reason }.
minutes-line-edited = Only a new edition brings the changes into the minutes.

minutes-open = Minutes
minutes-issue = Issue the minutes
minutes-correct = Correct the minutes
minutes-reissue = Include changed records
minutes-fix-typo = Replace words
minutes-reissue-hint = Correct attendance or notes in the meeting first, then include the changes here.
minutes-change-records = Attendance, items, actions
minutes-sign = Sign
minutes-add-scan = Upload the signed scan
minutes-scan-offer = <b>Is this a scan of the signed minutes?</b>
    So far nobody has received it.
minutes-use-as-scan = Scan of minutes No. { $number }
minutes-get-file = Download the minutes
minutes-download = Download
minutes-get-draft = Download the Word draft
minutes-get-scan = Download the scan
minutes-files = Extracts and editions
minutes-to-ballot = Go to the ballot
minutes-in-ru = Minutes in Russian
minutes-in-en = Minutes in English

minutes-extracts = Extracts by item
minutes-editions = The whole minutes
minutes-edition = Edition { $edition }
minutes-edition-stored = Original file of edition { $edition } ({ $language ->
        [ru] Russian
       *[en] English
    })
minutes-edition-scan = Scan of edition { $edition }
minutes-edition-typo = Words replaced: { $typo }
minutes-edition-changes = Changed in this edition: { $topics }
minutes-changes-since = Changed since edition { $edition }: { $topics }
minutes-will-be-outdated = ⚠️ <b>{ $minutes }</b> will have to be corrected and signed again, because this changes { $topics }.
minutes-will-keep = ⚠️ <b>{ $minutes }</b> will go on stating { $topics } as before, until you correct them.
minutes-will-be-void = ⚠️ <b>{ $minutes }</b> will no longer be in force.
minutes-topic-title = the title
minutes-topic-time = the date or time
minutes-topic-place = the place
minutes-topic-chair = the chair
minutes-topic-secretary = the secretary
minutes-topic-attendance = the attendance
minutes-topic-agenda = the agenda or notes
minutes-topic-resolutions = the resolutions
minutes-topic-results = the voting
minutes-topic-wording = the wording of what was voted on
minutes-topic-counters = who counted the votes
minutes-topic-action-items = the action items
minutes-topic-names = names
minutes-topic-credentials = positions or powers of attorney
minutes-topic-dissents = the dissents
minutes-file-name = Minutes No. { $number } of { $day }{ $edition ->
        [1] {""}
       *[other] {" "}(edition { $edition })
    }
minutes-file-signed = { minutes-file-name }, signed
minutes-file-draft = Draft minutes of { $day }
minutes-file-extract = Extract from Minutes No. { $number } of { $day }, item { $item }

form-name-minutes_issue = issue of minutes
form-send-minutes_issue = Issue and send
question-minutes_chair = <b>Who chaired the meeting?</b>
    
    If they are not listed, first add them as a representative on their organisation’s card.
question-minutes_remote_chair = <b>Whom should the minutes name as the chair?</b>
label-minutes_chair = Chair
question-minutes_signer = <b>Who will sign?</b>
label-minutes_signer = Signer
minutes-on-paper = On paper
minutes-not-checked-in = { $name } (not checked in)
minutes-blank-chair = Leave the name blank
question-minutes_secretary = <b>Who was the secretary?</b>
label-minutes_secretary = Secretary
minutes-same-secretary = unchanged
minutes-secretary-is = The secretary is { $name }.
minutes-further-question = Your answers are saved, and there is one more question.
question-minutes_secretary_name = <b>What is the secretary’s full name?</b>
label-minutes_secretary_name = Secretary’s name
question-minutes_chair_name = <b>What is the chair’s full name?</b>
label-minutes_chair_name = Chair’s name
question-minutes_signer_name = <b>What is the signer’s full name?</b>
label-minutes_signer_name = Signer’s name
minutes-name-known = Known so far as { $name }.
minutes-name-not-full = Enter at least the first name and the surname, with capital letters. For example: Olga Orlova.
question-minutes_began = <b>When did the meeting really begin and end?</b>

    For example: 10:05–11:40, or only the beginning: 10:05.
field-minutes_began = <b>Beginning</b> When the meeting really began. Leave it empty if the time recorded during the meeting is right.
label-minutes_began = Beginning
question-minutes_ended = <b>When did the meeting really end?</b>

    For example: 11:40, or with the beginning: 10:05–11:40.
field-minutes_ended = <b>End</b> When it really ended.
label-minutes_ended = End
minutes-time-in-future = That time is still to come: { $at }. Enter the time again.
minutes-date-is-signed = The minutes were signed with the date { $day }, by which their decisions are cited. The time can still be corrected, but not the day.
minutes-will-state-times = The meeting was held on { $day }, { $hours }.
minutes-will-state-no-times = The meeting was held on { $day }.
minutes-beginning-unknown = ⚠️ The time of the beginning is not known. Press “{ minutes-edit-times }”, or the minutes will leave it out.
minutes-times-unknown = ⚠️ It is not known when the meeting really began and ended. Press “{ minutes-edit-times }”, or the minutes will state only the date.
minutes-beginning-early = ⚠️ The recorded beginning is earlier than announced: { $at }. If the meeting began later, correct the time.
minutes-end-unknown = ⚠️ The time of the end is not known. Press “{ minutes-edit-times }”, or the minutes will leave it out.
question-minutes_counters = <b>Who counted the votes, if not the secretary?</b>

    For example: A. Orlova, D. Kim
label-minutes_counters = Counted by
question-minutes_cards = <b>Which positions and powers of attorney should the new edition print?</b>

    These people’s cards now differ from the minutes. Take them only if the minutes were wrong.
label-minutes_cards = Positions and powers of attorney
minutes-cards-keep = Keep them as they were
minutes-cards-take = Take them from the cards
minutes-card-differs = • { $name }: { $old } → { $new }
question-minutes_action_items = <b>How should the new edition print the action items?</b>

    They have changed since the issue. Take the changes only if the minutes were wrong.
label-minutes_action_items = Action items
minutes-action-items-keep = Keep them as they were
minutes-action-items-take = Print them as they are now
minutes-action-item-was = • In the minutes: { $text }
minutes-action-item-is = • Now: { $text }
question-minutes_tell = <b>Tell the members of the new edition?</b>
    
    The resolutions and the organisations present are the same.
label-minutes_tell = Members
minutes-tell-yes = Correct it and tell them
minutes-tell-no = Correct it without telling
minutes-edit-times = Set the times
minutes-will-issue = Issue minutes No. { $number }?
minutes-will-reissue = Issue edition { $edition } of minutes No. { $number }?
minutes-will-sign = <b>{ $chair ->
        [1] { $name }, the chair,
       *[0] { $name }
    } will sign.</b>
minutes-will-be-on-paper = <b>The minutes will be signed on paper.</b>
minutes-will-need-no-signature = <b>No signature is needed.</b>
minutes-to-all = They go to:
minutes-members-not-told = The members will not be told.
minutes-will-leave-seats = ⚠️ Clause { $clause }: { $count ->
        [one] one seat is
       *[other] { $count } seats are
    } unfilled.
minutes-unnamed = ⚠️ { $line }
minutes-power-is-later = ⚠️ { $name }: the power of attorney on the card is dated after the meeting, so it is left out. To print an earlier one, put it on the card until the minutes are issued.
minutes-no-chair = ⚠️ No chair is named: the minutes will leave a blank.
minutes-skipped = ⚠️ { $count ->
        [1] Item { $numbers } will be minuted as not considered.
       *[other] Items { $numbers } will be minuted as not considered.
    }
minutes-issued = The minutes are issued.
minutes-went-to-all = The minutes have already been sent to all members.
minutes-went-with-result = All members have already been sent the result, which leads to the minutes.
minutes-edition-is-open = All members can already open this edition.
minutes-close-sure = Close the vote without minutes?
minutes-close-told = Everybody who was asked to vote will be told that it is cancelled, since nothing was decided.
minutes-nothing-decided = nothing was decided, and no minutes are needed
minutes-will-resolve = ⚠️ <b>Clause { $clause } will be recorded as adopted without a vote.</b>
minutes-will-omit-motion = ⚠️ <b>{ $considered ->
        [0] Item { $number } will be recorded as not considered. No votes
       *[other] Item { $number }: no votes
    } were entered, so this will not be a decision:</b> { $question }
minutes-open-item = Open item { $number }
minutes-stray-resolution = ⚠️ The notes of item { $number } say that something was decided, but it will not be a decision. To make it one, open the item, press “Edit” and move those words to “Resolved”.
minutes-ask-about-leavers = ⚠️ The quorum for a resolution of item { $number } depends on who was in the hall. It is not a decision until you open the item and answer.
minutes-will-not-resolve-some = ⚠️ Typed without a quorum, so it will not be a decision: “{ $words }”
minutes-will-not-resolve = ⚠️ There is no quorum, so nothing typed under “Resolved” will be a decision. If more came, first press “Who has come?”.

form-name-minutes_typo = replacing words in the minutes
form-send-minutes_typo = Issue the new edition
question-minutes_wrong = <b>Which words should be replaced?</b>

    Type the word or words exactly as the minutes have them.
label-minutes_wrong = It says
question-minutes_right = <b>What should it say?</b>
label-minutes_right = It should say
minutes-typo-not-found = “{ $text }” is not in the title, venue, agenda, notes, decisions or action items. Check the spelling, and use whole words. Correct a vote, or a name in minutes that were never signed, on its own card, and then open the minutes and press “Correct the minutes” and “Include changed records”.
minutes-will-read = { $count ->
        [one] One place will be corrected.
       *[other] { $count } places will be corrected.
    } It will read:
    { $lines }
minutes-place = • { $text }
minutes-will-stand-beside = ⚠️ These words were voted on, so the old text will stay beside the corrected one.

form-name-minutes_scan = scan of the minutes
form-send-minutes_scan = Send the scan to all
question-minutes_scan = <b>Attach the scan of the signed minutes</b>

    A PDF, or a photo of the first page.
label-minutes_scan = Scan
question-minutes_pages = <b>Are there more pages?</b>

    Attach them if they are separate files.
label-minutes_pages = Other pages
minutes-will-scan = Send { $count ->
        [one] { $count } file
       *[other] { $count } files
    } as the signed minutes No. { $number }: { $names }?
minutes-replace-scan = Replace the scan
minutes-scan-more-pages = Another file sent here is added to the scan.
minutes-scan-is-final = ⚠️ The results become final, and stay so even if the scan is replaced.
minutes-scan-by = This is the scan of the signed minutes, uploaded by { $name }.
minutes-signed-since = First signed: { $at }
minutes-replace-scan-of = { $edition ->
        [0] Replace the scan
       *[other] Replace scan of edition { $edition }
    }
minutes-withdraw-scan-of = { $edition ->
        [0] Withdraw the scan
       *[other] Withdraw scan of edition { $edition }
    }
form-name-minutes_new_scan = replacing the scan of the minutes
form-send-minutes_new_scan = Replace it and tell everybody
form-name-minutes_no_scan = withdrawing the scan of the minutes
form-send-minutes_no_scan = Withdraw it and tell everybody
question-minutes_scan_reason = <b>What is wrong with the present scan?</b>

    The members will read the reason.
label-minutes_scan_reason = Reason
minutes-will-replace-scan = Replace the scan of minutes No. { $number } with { $count ->
        [one] { $count } file
       *[other] { $count } files
    }: { $names }?
minutes-will-withdraw-scan = Withdraw the scan of minutes No. { $number }?
minutes-old-scan-stays = Only the organisers and whoever may sign will be able to open the old scan here. Copies that are already in chats stay there.
minutes-scan-replaced = The scan is replaced, and the members are being sent the new one.
minutes-new-scan-awaited = The new scan is still being received. It replaces the old one once it has arrived.
minutes-scan-withdrawn = The scan is withdrawn, and the members are being told.
minutes-scan-is-replaced = The scan of minutes No. { $number }{ $edition ->
        [1] {""}
       *[other] {" "}(edition { $edition })
    } is { $withdrawn ->
        [1] withdrawn
       *[0] replaced
    }
minutes-scan-replaced-by = { $withdrawn ->
        [1] Withdrawn
       *[0] Replaced
    } by { $name }, { $at }. Reason: { $reason }
minutes-old-scan = The old scan: { $names }. It was uploaded by { $name }, { $at }.
minutes-scan-changes-nothing = The minutes stay signed, and their resolutions stay final.
minutes-scan-is-retired = ⚠️ <b>This scan has been { $withdrawn ->
        [1] withdrawn
       *[0] replaced
    }</b>
minutes-old-scans = Old scans
minutes-replaced-scan = { $withdrawn ->
        [1] Withdrawn
       *[0] Replaced
    } scan of edition { $edition }

minutes-final-when-signed = The results are final once the minutes are signed.
minutes-asked-to-sign = Asked to sign: { $name }
minutes-chair-may-sign = The chair may sign: { $name }
minutes-present-names = <blockquote expandable>{ $names }</blockquote>
minutes-names-in-file = To see who took part, download the minutes: the list is in the appendix.
minutes-who-took-part = <b>{ $remote ->
        [1] Took part
       *[0] Present
    }:</b> { $names }
minutes-turnout-and-quorum = { $count } of { $of } { $remote ->
        [1] took part
       *[0] were present
    }; the quorum is { $quorum }.
minutes-turnout-before-newcomers = Before new members joined: { $count } of { $of }; the quorum was { $quorum }.
minutes-please-sign = Please sign minutes No. { $number }
minutes-is-all-correct = <b>Are minutes No. { $number } correct?</b> { $count ->
        [0] Sign to confirm it.
       *[other] Signed resolutions are final.
    }
minutes-receipt-signed = ✓ { $name }, { $at }
minutes-receipt-scanned = ✓ Scan uploaded by { $name }, { $at }
minutes-resolutions-are-final = The resolutions are final.
minutes-toast-signed = Signed
minutes-with-edition = { $title }, edition { $edition }
minutes-you-are-asked = You are asked to sign the minutes
minutes-you-may-sign = You can sign the minutes
minutes-sign-effect = Your signature confirms that everything is recorded correctly. Signed resolutions are final.
minutes-sign-is-optional = This is optional: a signature only confirms that all this is recorded correctly.
minutes-reminder = A reminder that the minutes await your signature.
minutes-entered = <b>Entered by hand for your organisation ({ $name }):</b>
    { $lines }
    If anything is wrong, tell the organisers.
minutes-entered-presence = • present, { $name }
minutes-entered-vote = • { $question } — { $choice }
minutes-entered-no-vote = • { $question } — did not vote
minutes-signed = { $title } are signed

minutes-not-issuer = Minutes are issued by an organiser or the secretary. Once they are signed, only an organiser can correct them.
minutes-too-early = The minutes can be issued once the meeting has begun.
minutes-voting-runs = The minutes can be issued once the voting is over.
minutes-ballot-is-open = First count or cancel the ballot “{ $question }”.
minutes-are-replaced = There is a newer edition of the minutes, so this one was not signed.
minutes-are-outdated = Since the minutes were issued, the records have changed: { $topics }. The minutes must be corrected and signed again.
minutes-are-signed = The minutes are already signed.
minutes-scan-needs-name = A scan goes out with its sender’s name. First open “Account” and press “Give your name”.
minutes-have-scan = This edition already has a scan. To send another, open the minutes and press “Replace the scan”.
minutes-lack-scan = This edition has no scan now. Open the minutes to see how they are signed.
minutes-scan-is-same = This is the scan that the minutes already have. Press “Replace the scan” and send the right one.
minutes-scan-is-needed = Only this scan shows that the minutes are signed. Replace it, or first ask the chair or a representative who took part to open the minutes and press “Sign”.
minutes-scan-failed = One of the scan’s files could not be received. Press “Replace the scan” and send all its pages again, as a PDF or photos.
minutes-not-signer = The chair of a meeting may sign, or a representative of an organisation that took part who was listed before the issue. Whoever issued the minutes may not.
minutes-have-new-dissent = These minutes contain something that you have not been shown yet. Read the resolutions and dissents, and press “Sign” again.
minutes-lack-item = The minutes do not have this item: it was added after their issue.

minutes-coming = The minutes await a signature
minutes-coming-signer = to be signed by { $name }
task-minutes-issue = It is time to issue the minutes
task-minutes-issue-button = Issue the minutes
task-minutes-reissue = The meeting’s records have changed, so the minutes must be corrected
task-minutes-reissue-button = Correct the minutes
task-minutes-scan = The scan of the signed minutes is missing
task-minutes-scan-button = Upload the scan
task-minutes-call = The minutes are still unsigned
task-minutes-signer = to be signed by { $signer }, { $phone }
task-minutes-call-button = Get the signature
task-minutes-no-signer = The signer can no longer sign the minutes: ask somebody else
task-minutes-sign = You are asked to sign the minutes
task-minutes-sign-button = Sign the minutes
task-minutes-close = The vote decided nothing, and can be closed without minutes
task-minutes-close-button = Close without minutes
