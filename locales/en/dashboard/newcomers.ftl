# What an accepted applicant is told of meetings, ballots and polls.

newcomer-meeting = The next meeting
newcomer-item = { $marker } { $title }
    <i>{ $detail }</i>
newcomer-answer-by = Answer { $deadline }
newcomer-ballots = { $count ->
        [1] A ballot is open
       *[other] Ballots are open
    }
newcomer-not-on-roll = Your organisation was not on the voter list when voting began. You can follow it, and will see the result.
newcomer-on-roll = Your organisation has a vote in it.
newcomer-missed-ballots = { $count ->
        [1] One ballot opened before you joined: you will see its result
       *[other] Some ballots opened before you joined: you will see their results
    }, and can vote from the next one.
newcomer-more-ballots = You will find { $count } more under “Ballots”.
newcomer-polls = { $count ->
        [1] A poll is open
       *[other] Polls are open
    }
