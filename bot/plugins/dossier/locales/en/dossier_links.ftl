# The dossier's chapter on connectedness, and the annexed register.

dossier-links-some-linked = Of the { $total } organisations with a vote, { $count } { $count ->
        [one] has
       *[other] have
    } active links with other participants.
dossier-links-all-linked = Every organisation with a vote has active links with other participants.
dossier-links-counts = { $active ->
        [one] There is { $active } active link
       *[other] There are { $active } active links
    }{ $contracted ->
        [0] {""}
       *[other] , { $contracted } with a contract stated
    }{ $planned ->
        [0] {""}
        [one] ; { $planned } more is planned
       *[other] ; { $planned } more are planned
    }.
dossier-links-confirmed-only = Only confirmed links are counted.
dossier-links-only-planned = { $planned } { $planned ->
        [one] link is
       *[other] links are
    } planned; none is active yet. { $basis }
dossier-links-map = The cluster map. An arrow leads from the supplier to the customer

dossier-links-with-contract = A contract with at least one other participant is stated for { $count } of { $total } industrial { $total ->
        [one] participant
       *[other] participants
    }.
dossier-links-own = The figures below are the participants’ own
dossier-links-partly-entered = The figures below include some that the participants have not confirmed themselves
dossier-links-source = { $source }.
dossier-links-decree = { $source }; this dossier does not assess them against Decree No. 779 of the Government of the Russian Federation of 31 July 2015.
dossier-links-industrial = Links of the industrial participants
dossier-links-participant = Participant
dossier-links-active = Active links
dossier-links-contracted = Of which with a contract
dossier-links-planned = Planned links
dossier-links-share = Output used in the cluster, %
dossier-links-shares-entered = The organisers entered the share for: { $names }.
dossier-links-share-unknown = A dash means that the share is not known.

dossier-links-table = Cooperation links (the matrix is in annex { $annex })
dossier-links-subject-and-contract = Subject, contract
dossier-links-group-contracted = Active, contract stated
dossier-links-group-no-contract = Active, no contract stated
dossier-links-group-planned = Planned
dossier-links-contract = Contract: { $contract }
dossier-links-contract-number = Contract { $contract }
dossier-links-contract-stated = contract stated

## The annexed register

dossier-register = Register of participants
dossier-register-full-name = Full name
dossier-register-short-name = Short name
dossier-register-status = Status
dossier-register-takes-part = { $status ->
        [observes] Observer
       *[votes] Participant
    }
dossier-register-remark = A dash means that a value is not known or is not shown separately.
