# The steps from an empty cluster to its first meeting.

checklist = First steps
checklist-step-done = Done
checklist-describe = Describe the cluster
checklist-describe-cluster = Describe the cluster
checklist-add = { $count ->
        [0] Gather the participants
        [one] { $count } participant has been added
       *[other] { $count } participants have been added
    }
checklist-joined = { $joined ->
        [0] Accept the applications, and invite those whom you added to sign in
        [one] { $joined } of { $total } has joined
       *[other] { $joined } of { $total } have joined
    }
checklist-invite = Invite them to sign in
checklist-meeting = Call the first meeting
checklist-call-meeting = Call the first meeting
checklist-done = The first steps are complete.
