# Approving, signing and correcting minutes.

minutes-body-assembly = general meeting
minutes-body-founders = founders’ meeting
minutes-body-council = cluster council
minutes-body-group = working group
approval-sure = Approve the minutes?
approval-sure-text = They will be No. { NUMBER($number, useGrouping: 0) } in the { NUMBER($year, useGrouping: 0) } { $body } series. { $people ->
        [one] { $people } person will receive them immediately.
       *[other] { $people } people will receive them immediately.
    } Approved minutes cannot be edited: you can only issue a correction.
approval-undecided = <b>No decisions are recorded for these items.</b> The minutes will say that none were taken:
    { $lines }
approval-item = { $number }. { $title }
approval-signing = Signed by: { $chair }; { $secretary }.
approval-yes = Yes, approve them
approval-other-signers = Change signatories
approval-other-body = Series: { $body }
approval-number-taken = This number is taken: a colleague has approved other minutes. Press “Approve minutes” again.
minutes-signers-missing = Enter the chair and secretary first: they sign the minutes.
approval-done = <b>Minutes No. { NUMBER($number, useGrouping: 0) } are approved.</b> Participants are receiving them with the file. Print and sign the minutes, then send a scan.
    { $title }
minutes-published = Minutes No. { NUMBER($number, useGrouping: 0) } are approved
minutes-published-text = { $title }
    { $at }
approval-saved-corrected = <b>File saved.</b> Participants will get it beside the generated minutes, marked as edited by hand.
    { $title }
approval-saved-signed = <b>The signed copy has been saved.</b> The checksum of the file will appear in the journal.
    { $title }
approval-hashed = The signed minutes have been saved
approval-hashed-text = { $title }
    SHA-256: <code>{ $sha256 }</code>
approval-own-file = Participants will receive the generated minutes and, marked with its sender’s name, the corrected file: { $name }, sent on { $at }. It must say No. { NUMBER($number, useGrouping: 0) }.
approval-drop-file = Remove this file
approval-other-day = <b>Is this the right file?</b> Its name says { $day }, but the meeting was on { $at }. If it is the wrong file, remove it.
approval-colleague-sent = Corrected minutes: { $file }
approval-colleague-sent-text = Sent by { $name }. Once the minutes are approved, participants will receive this file beside the generated one.
    { $title }
approval-file-too-late = <b>Minutes No. { NUMBER($number, useGrouping: 0) } have been approved, so their file can no longer be changed.</b> If there is a mistake in them, issue a correction.
    { $title }
approval-offer = What is this file?
approval-offer-corrected = Corrected minutes
approval-offer-signed = Signed minutes
question-minutes_heads = <b>Who signs the minutes?</b> Enter one person per line: the chair, the secretary, then whoever counted the votes. If you are the secretary and there was no counting committee, the first line is enough.

    For example:
    Jane Smith, Director
    Tom Brown
approval-signers-known = <b>Already entered:</b>
    { $lines }
form-name-minutes_heads = chair and secretary of the meeting
question-minutes_file = <b>Send the corrected minutes file.</b> Participants will get it with your name, beside the one made from the records.
label-minutes_file = File
form-name-minutes_file = corrected minutes file
question-minutes_scan = <b>Send a scan of the signed minutes:</b> a PDF or a photo.
label-minutes_scan = Scan
form-name-minutes_scan = signed minutes
question-minutes_correction = <b>What is wrong in the minutes, and what is right?</b> For example: Item 5 should read: “for” — 14.
form-name-minutes_correction = correction of the minutes
form-send-minutes_correction = Notify everyone
approval-correct-sure = <b>Issue a correction to minutes No. { NUMBER($number, useGrouping: 0) }?</b>
    { $text }

    { $people ->
        [one] { $people } person will receive this message.
       *[other] { $people } people will receive this message.
    } The correction will stay below the minutes.
minutes-corrected = Correction to minutes No. { NUMBER($number, useGrouping: 0) }
minutes-corrected-text = Added by an organiser, not voted on: { $text }
    { $title }

# Meeting file downloads.

files-list = Meeting files: { $title }
files-entry = { $at }
    SHA-256: <code>{ $sha256 }</code>
files-kind-drawn = Generated minutes
files-kind-corrected = Minutes edited by hand
files-kind-signed = Signed minutes
files-uploaded-by = Uploaded by: { $name }. This file may differ from the records.
files-uploaded = <b>Separate file: “{ $kind }”.</b> { $origin } Compare it with the generated minutes.
files-get-minutes = Minutes (Word)
files-get-attendance = Attendance list
files-get-votes = Votes by name
files-extract = Extract from the minutes
files-extract-which = Which item do you need an extract of?
files-send-corrected = Upload corrected file
files-send-signed = Upload signed scan
files-name-minutes = Minutes
files-name-approved = Minutes No. { NUMBER($number, useGrouping: 0) }
files-name-edited = Minutes No. { NUMBER($number, useGrouping: 0) } (edited by hand)
files-name-attendance = Attendance list
files-name-votes = Votes by name
files-name-extract = Extract from the minutes
files-to-sign-button = Sign-in sheet
files-to-sign = <b>Sign-in sheet: { $count } { $count ->
        [one] organisation
       *[other] organisations
    }</b>
    Print it and put it at the entrance.
files-votes = <b>{ $text }</b>
    { $lines }
files-no-votes = There were no ballots at this meeting.
files-missing = File not found. Open the meeting files again.
vote-by-name = { $name } — { $choice }
