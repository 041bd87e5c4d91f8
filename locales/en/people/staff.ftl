# Staff and meeting roles.

roles-button = Secretaries and experts
roles-about-secretary = A secretary schedules and runs meetings, enters replies and raised hands, prepares minutes and sends announcements. A secretary does not accept or exclude organisations, confirm the right to vote, or assign roles.
roles-about-guest = A guest expert sees the meetings they are invited to, with agenda and minutes, and has no vote.
roles-none = No one has such a role yet.
roles-line = { $name }, { $role }, since { $since }
roles-give-secretary = Appoint a secretary
roles-give-guest = Add an expert
roles-take = Remove role
question-role_person = <b>Who is it?</b> Enter the surname or the organisation, or “me”.
form-name-role_person = choosing a person

roles-given = Your new role: { $role }
roles-taken = You no longer have this role: { $role }
roles-taken-body = The menu shows what you can do.
roles-colleague-given = { $name } has a new role: { $role }
roles-colleague-taken = { $name } no longer has the role: { $role }
roles-changed-by = Organiser
roles-not-here = { $name } has never signed in. Ask them to sign in and agree, then assign the role.

data-roles = Your assigned roles
data-role-since = { $role }, since { $since }

# Managing organisers. The CLI also prints these refusals.

organisers-line = { $name }, since { $since }
organisers-appointed = { $count ->
        [one] { $count } more person has been appointed but has not signed in yet: they will become an organiser once they give their consent.
       *[other] { $count } more people have been appointed but have not signed in yet: they will become organisers once they give their consent.
    }
organisers-invite = Invite an organiser
organisers-step-down = Step down
organisers-step-down-sure = Step down as an organiser?
organisers-step-down-sure-note = You will no longer see the applications or the list of organisers. Another organiser can give the role back to you with a new link.
organisers-step-down-yes = Yes, step down
organisers-stepped-down = You are no longer an organiser. The menu shows everything available to you.
organisers-colleague-left = { $name } is no longer an organiser
organisers-colleague-left-body = The remaining organisers will decide on applications: /organisers.

organisers-last = The only organiser cannot step down: another one is needed first. Invite one: /organisers.
organisers-last-console = The only organiser cannot be removed. Appoint another one and let them sign in first: python -m bot organisers add &lt;Telegram ID or email&gt;
organisers-already = This person is already an organiser, or has already been appointed. To list them all: python -m bot organisers list
organisers-missing = Organiser not found. To list them all: python -m bot organisers list
organisers-exist = The code is only for the first organiser, and there are organisers already. To appoint another: python -m bot organisers add &lt;Telegram ID or email&gt;
