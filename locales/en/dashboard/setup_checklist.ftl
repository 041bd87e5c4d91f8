# The steps from an empty cluster to its first meeting.

checklist = First steps
checklist-step-done = Done
checklist-describe = Describe the cluster
checklist-describe-hint = Until then, members cannot sign in.
checklist-describe-cluster = Describe the cluster
checklist-add = { $count ->
        [0] Gather the participants
        [one] { $count } participant has been added
       *[other] { $count } participants have been added
    }
checklist-add-hint = Forward them an invitation, or add them yourself.
checklist-add-how = <b>Gather the participants.</b> { checklist-add-hint }
checklist-joined = { $joined ->
        [0] Accept the applications, and invite those whom you added to sign in
        [one] { $joined } of { $total } has joined
       *[other] { $joined } of { $total } have joined
    }
checklist-joined-hint = Those who have joined can vote themselves.
checklist-invite = Invite them to sign in
checklist-meeting = Call the first meeting
checklist-meeting-hint = We will send the invitations and reminders.
checklist-call-meeting = Call the first meeting
checklist-done = The first steps are complete.
