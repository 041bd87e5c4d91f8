# Roles: the secretary of the cluster, guest experts, and who runs a meeting.

roles-button = Secretaries and experts
roles-list = <b>Secretaries and guest experts</b>
    { $lines }
roles-about-secretary = A secretary calls and runs meetings, enters replies and raised hands, prepares minutes and sends announcements. A secretary does not accept or exclude organisations, confirm the right to vote, or give roles.
roles-about-guest = A guest expert sees the meetings they are invited to, with agenda and minutes, and has no vote.
roles-none = Nobody has such a role yet.
roles-line = { $name }, { $role }, since { $since }
roles-person = { $name }, { $organisation }
roles-give-secretary = Appoint a secretary
roles-give-guest = Add an expert
roles-holder = <b>{ $name }</b>
    Role: { $role }. You can take it back and give it again.
roles-take = Take the role back
roles-choose-among = <b>{ $count } people found, these are the first.</b>
roles-nobody-found = Nobody was found. You can give a role to anyone who has logged in at least once or is named on the card of their organisation.
roles-sure = <b>{ $name }: { $role }?</b>
roles-yes = Yes, that is right
question-role_person = <b>Who is it?</b> Write the surname or the organisation, or “me”.
question-officer = <b>Who is it?</b> Write the surname or the organisation, or “me”.
form-name-officer = choosing somebody for a meeting
form-name-role_person = choosing a person

roles-given = <b>Your new role: { $role }.</b>
    { $about }
roles-taken = <b>You no longer have this role: { $role }.</b> The menu shows what you can do.
roles-colleague-given = <b>{ $name } has a new role: { $role }.</b> It was given by { $by }.
roles-colleague-taken = <b>{ $name } no longer has the role: { $role }.</b> It was taken back by { $by }.
roles-nobody = This person is no longer here. This is how things stand now.
roles-not-here = { $name } has never logged in. Ask them to log in and agree, then give the role.
roles-has-it = { $name } already has this role.
roles-taken-before = This role has already been taken back.

offices-button = Who runs the meeting
offices-of = <b>Who runs the meeting “{ $title }”</b>
    Their names are shown on the meeting’s card and in the minutes. The counting commission sees who has not voted yet.
offices-take-how = Press a number to take that role back.
offices-line = { $name }: { $role }
offices-name-chair = Name the chair
offices-name-minute_taker = Name the secretary
offices-name-teller = Add to counting commission
offices-name-invited = Invite an expert
offices-chair = Chair: { $names }
offices-minute_taker = Secretary: { $names }
offices-teller = Counting commission: { $names }
offices-invited = Guest experts: { $names }
offices-named = <b>Recorded: { $name } — { $role }.</b>
offices-taken = <b>Role taken back: { $name } — { $role }.</b>
offices-you-chair = <b>You chair the meeting “{ $title }”.</b> On its card you open registration, see the quorum and close the meeting.
offices-you-minute_taker = <b>You are the secretary of the meeting “{ $title }”.</b> On its card you tick those present, and read the minutes once it is closed.
offices-you-teller = <b>You are in the counting commission of the meeting “{ $title }”.</b> On the card of a ballot you see who has not voted yet.
offices-you-invited = <b>You are invited to the meeting “{ $title }” as an expert.</b> Its card has the agenda and, later, the minutes.
offices-relieved = Meeting “{ $title }”: you no longer have your role ({ $role }).
offices-over = The meeting is over or cancelled: its roles can no longer be changed.

kept-roles = Roles that organisers gave you
kept-role-since = { $role }, since { $since }
kept-meeting-roles = Your roles at meetings

# Organisers: who they are, how they are invited, how they leave. Refusals are seen on the console too.

organisers-list = <b>Organisers</b>
    { $lines }
organisers-line = { $name }, since { $since }
organisers-appointed = { $count ->
        [one] { $count } more person has been appointed but has not logged in yet: they will become an organiser once they give their consent.
       *[other] { $count } more people have been appointed but have not logged in yet: they will become organisers once they give their consent.
    }
organisers-how = New organisers are invited with a link. They open it and agree, and you confirm that it is them.
organisers-invite = Invite an organiser
organisers-step-down = Step down
organisers-step-down-sure = <b>Step down as an organiser?</b>
    You will no longer see the applications or the list of organisers. Another organiser can give the role back to you with a new link.
organisers-step-down-yes = Yes, step down
organisers-stepped-down = You are no longer an organiser. The menu shows everything available to you.
organisers-colleague-left = <b>{ $name } is no longer an organiser.</b> The remaining organisers will decide on applications: /organisers.

organisers-last = The only organiser cannot step down: another one is needed first. Invite one: /organisers.
organisers-already = This person is already an organiser, or has already been appointed. To list them all: python -m bot organisers list
organisers-none-such = There is no such organiser. To list them all: python -m bot organisers list
organisers-exist = The code is only for the first organiser, and there are organisers already. To appoint another: python -m bot organisers add &lt;Telegram ID or e-mail&gt;
