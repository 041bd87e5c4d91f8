# Organisers.

staff-person = { $name }{ $email ->
        [none] {""}
       *[other] , { $email }
    }
staff-person-not-signed-in = { staff-person } — has not signed in yet
staff-former = Former organisers
staff-not-signed-in = has not signed in yet
staff-add = Need another organiser?
staff-erase = Erase data

staff-add-by-email = Add by email
staff-add-known = Choose a member
staff-add-by-link = Invite by link
form-name-new_organiser = new organiser
form-send-new_organiser = Appoint
question-staff_newcomer = <b>Who is the new organiser?</b>

    A name and an email, for example: Anna Orlova, orlova@example.org
form-name-known_organiser = choosing an organiser
form-send-known_organiser = Appoint
question-staff_known = <b>Who is to be an organiser?</b>
label-staff_known = New organiser
label-staff_newcomer = New organiser
staff-needs-name-and-email = Give both a name and an email, on one line. For example: Anna Orlova, orlova@example.org
staff-shared-mailbox = { $email } is a shared mailbox. An organiser needs their own email; if they have none, invite them by link.
staff-added = { $name } is now an organiser
staff-you-are = You are now an organiser
staff-appointed-by = { $name } has appointed you. You can now keep the register, call meetings and run ballots.

staff-link-title = Invitation to be an organiser
staff-link-text =
    To become an organiser of “{ $cluster }”, open the link:
    { $links }
    It works once, until { $until }.
staff-link-not-needed = You are already an organiser. The link still works: pass it on to the person it is for.

staff-remove = Remove
staff-remove-sure = Remove { $name } from the organisers?
staff-remove-yes = Yes, remove
staff-removed = { $name } is no longer an organiser
staff-removed-by = The change was made by { $name }.
staff-removed-before = This person is no longer an organiser.
staff-last = The only organiser cannot step down. Add another one first.
staff-step-down = Step down
staff-step-down-sure = Step down as an organiser?
staff-remaining =
    Remaining:
    { $names }
staff-step-down-yes = Yes, step down
staff-you-are-not = You are no longer an organiser
staff-may-return = Until the new organiser signs in, you can return, for example if their email was mistyped.
staff-return = Return as an organiser
staff-cannot-return = Only a current organiser can appoint you again.
staff-rights = The new organiser will have the same rights as you.
staff-review = Appoint { $name } as an organiser?
staff-you-are-in = You are now an organiser of { $cluster }
staff-leaves-secretary = ⚠️ { $name } also stops being the secretary of “{ $title }”, { $at }. The remaining organisers will be asked to name another.
staff-no-secretary = A meeting has no secretary
staff-no-secretary-body = “{ $title }”, { $at }. Its secretary is no longer an organiser.
staff-choose-secretary = Name a secretary
