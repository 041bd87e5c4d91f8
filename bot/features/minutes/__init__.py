"""The minutes of meetings and absentee votes: issuing, signing and reissuing them.

Issuing the minutes gives them a number and freezes their `Content`, as JSON, in an `Edition`. The
Word files, one for each language, are built from that content and stored once, so nothing that
happens later alters them. A correction is a new edition with the same number.

Signing an edition, by a press or by a scan of the paper, makes its results final. Whoever issued an
edition cannot sign it, since a decision needs two people. An absentee vote whose results were all
final at once gets its minutes automatically, and they need no signature. In a body that acts under
a charter nothing is final at once, so staff always issue its minutes.

* `models`: an edition and its content.
* `content`: collects the content from the records as they stand.
* `printed`: what a new edition keeps of a signed one. `choices`: offers to take the present state.
* `differences`: what outdates an edition. `watching` tells whoever is about to, on every route.
* `state`: compares the latest edition with the records, and finds what prevents an issue.
* `signers`: who may issue, who may sign, and whom to propose as the signer.
* `chairs`: whom the issue form offers as the chair and the secretary.
* `wording`: the sentences that state a decision and its numbers, for screens and files alike.
* `document`, `voting_part`, `appendices`, `phrases`: the layout of the Word files.
* `files`: an edition's stored file, its signed copy, drafts and extracts.
* `officers`: asks for the full names of those who sign.
* `typos`: finds a typo in the records that the minutes print, and mends it there.
* `clauses`: numbers the resolutions. `register`: enters the typed ones, and cites all by clause.
* `summary`: the list of resolutions that members are sent, and that stands above Sign.
* `services`, `signing`: issuing and signing. `scans`: adding, replacing and withdrawing the paper.
* `messages`, `notices`: what is said of all these, and to whom.
* `page`: the screen of one meeting's minutes. `views`: their list, files and shared parts.
* `draft`: the draft on the website, where it reads as it will print and is filled in.
* `coming`: the signatures that staff are waiting for, on their start page.
* `forms`, `answers`, `reviews`: the questions, what follows from each answer, and the last screen.
* `handlers`: routes and tasks.
"""
