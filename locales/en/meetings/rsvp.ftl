# Replies of organisations: what they may say, who comes, and who answered what.

meeting-answer-in_person = In person
meeting-answer-online = Online
meeting-answer-deputy = A colleague will come
meeting-answer-declined = Cannot attend
meeting-reply-taken = <b>Reply recorded: { $name } — “{ $answer }”.</b>
    Meeting: { $title }. Any representative of the organisation can change the reply until { $until }.

meeting-colleagues-known = <b>These colleagues can check in at the meeting and vote instead of you:</b> { $names }. If somebody else comes, invite them with the button below.
meeting-colleague-unknown = <b>Invite whoever is coming.</b> Press “Invite a colleague” and choose who gets the invitation. They apply, and once they are confirmed they can check in at the meeting for your organisation.
meeting-invite-colleague = Invite a colleague
meeting-invitation = Please represent our organisation at the meeting of the cluster: { $name }. Open the link, press “Apply” and give the INN { $inn }.
meeting-replies-closed = The deadline for replies was { $at }. If your plans have changed, tell the organisers.
meeting-answer-impossible = This meeting cannot be attended in that way. Choose another reply.

meeting-who-comes = <b>Who is coming.</b> { $title }
meeting-who-answered = <b>Who answered what.</b> { $title }
meeting-nobody-yet = Nobody has said yet that they are coming.
meeting-group-in_person = <b>In person: { $count }</b>
    { $lines }
meeting-group-online = <b>Online: { $count }</b>
    { $lines }
meeting-group-deputy = <b>A colleague will come: { $count }</b>
    { $lines }
meeting-group-declined = <b>Cannot attend: { $count }</b>
    { $lines }
meeting-voter = { $name }
meeting-observer = { $name } (observer)
meeting-counts = in person: { $in_person }, online: { $online }, sending a colleague: { $deputy }, cannot attend: { $declined }, no reply: { $silent }

meeting-silent-count = No reply yet: { $count }.
meeting-entered-in_person = In person
meeting-entered-online = Online
meeting-entered-deputy = A colleague will come
meeting-entered-declined = Cannot attend
meeting-reply-entered = <b>An organiser entered your organisation’s reply: { $name } — { $answer }.</b>
    Meeting: { $title }. If this is wrong, change the reply by { $until }.
meeting-reply-entered-late = <b>An organiser entered your organisation’s reply: { $name } — { $answer }.</b>
    Meeting: { $title }. The deadline for replies was { $until }; if this is wrong, tell the organisers.
meeting-is-it-a-reply = <b>Is this your reply to the invitation?</b> { $title }, { $at }. Reply with a button below.
meeting-not-by-words = <b>Your reply to the invitation has not been recorded yet.</b> { $title }, { $at }. For it to count, choose it here.
