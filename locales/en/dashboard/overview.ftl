# Meetings, ballots, polls and decisions on the start page.


overview-assembly = The general assembly
overview-meeting = “{ $title }”
overview-meeting-in = { $meeting } is { $days ->
        [0] today at { $time }
        [1] tomorrow at { $time }
       *[other] in { $days } days
    }.
overview-meeting-running = { $meeting } is going on now.
overview-meeting-summary = { $when } { $missing ->
        [0] Enough have promised to come for a quorum.
        [one] The quorum needs { $missing } more organisation.
       *[other] The quorum needs { $missing } more organisations.
    }
overview-vote-summary = A ballot is open { $until }.

overview-voted = of { $total } { $count ->
        [one] has voted
       *[other] have voted
    }
overview-promised = of { $total } { $count ->
        [one] is coming
       *[other] are coming
    }
overview-present = of { $total } present
overview-promised-ways = { $in_person } in person, { $online } online
overview-can-come-count = { $count } can come on the best day
overview-answered = of { $total } { $count ->
        [one] has answered
       *[other] have answered
    }
overview-can-come = of { $total } { $count ->
        [one] is able to come
       *[other] are able to come
    }
overview-quorum-reached = There is a quorum
overview-quorum-expected = Enough for a quorum
overview-quorum-missing = { $count ->
        [one] { $count } more organisation is
       *[other] { $count } more organisations are
    } needed
overview-in-hall = The ballot is open in the hall

overview-vote-closes = A ballot closes
overview-poll-closes = A poll closes
overview-decisions = Latest decisions
overview-all-decisions = All

# Tasks during a meeting

task-check-in = check in if you are there
task-check-in-button = Check in
task-hall-vote = Please vote: the ballot is open in the hall
task-hall-vote-button = Vote
