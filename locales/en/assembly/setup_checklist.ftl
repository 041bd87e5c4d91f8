# The checklist of a new cluster.

checklist = First steps
checklist-step-done = { $step } ✓
checklist-describe = Describe the cluster, so that members can sign in
checklist-describe-cluster = Describe the cluster
checklist-add = { $count ->
        [0] Add participants: a list, or one by one
       *[other] Participants added: { $count }
    }
checklist-wait = Invite them to join
checklist-meeting = Call the first meeting
checklist-call-meeting = Call the first meeting
checklist-done = The first steps are complete.
checklist-joined = { $joined } of { $total } have joined
checklist-invite = Invite the participants
