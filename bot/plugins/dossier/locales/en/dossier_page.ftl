# The dossier's page: what the secretary sees before the download.

dossier-about = A paper for a ministry: a summary, the participants, decisions, links, projects and plans, with the minutes annexed. You can download it even while something is missing.
dossier-download = Download the dossier
dossier-edit-profile = Edit the texts
dossier-profile = Your texts
dossier-complete = The dossier has all it needs
dossier-lacks = What is missing

dossier-page-columns = Your columns in the dossier
dossier-columns-button = Columns
dossier-page-not-printed = not printed
dossier-page-total-only = total only
dossier-page-by-organisation = by organisation
dossier-page-no-total = This column is not added up, so it is left out.
dossier-page-promised = { $count } { $count ->
        [one] answer is
       *[other] answers are
    } not printed like this: the request promised to disclose less. To change that, ask for the figures again.

## What is missing. Each gap has a title, its effect on the paper, and the labels of its buttons.

gap-item = { $name } — { $note }
gap-mended = Nothing is missing here
gap-mended-hint = The dossier’s page shows whether anything else is left.

gap-participants = The register has no participants
gap-participants-effect = The dossier begins with them.

gap-minutes = { $count } { $count ->
        [one] meeting or vote has
       *[other] meetings or votes have
    } no signed minutes
gap-minutes-effect = Decisions that await a signature are left out.
gap-minutes-mend = Open the minutes
gap-minutes-list = Open the minutes

gap-files = { $count } { $count ->
        [one] annex has lost its file
       *[other] annexes have lost their files
    }
gap-files-effect = The dossier will say “submitted separately”. Add the file yourself, or ask the administrator to bring it back from a backup.
gap-files-scan = Scan of the minutes: { $title }
gap-files-list = Open the annexes

gap-documents = { $count } { $count ->
        [one] document will not be annexed
       *[other] documents will not be annexed
    }
gap-documents-effect = The dossier annexes the documents that a ballot has adopted. Put the document to a vote, or add the file yourself.

gap-letterhead = The letterhead is incomplete
gap-letterhead-effect = The title page will lack the name and address of the organisation that runs the cluster.
gap-letterhead-mend = Fill in the letterhead

gap-texts = Some of your texts are missing
gap-texts-effect = They go on the title page and into the summary.
gap-texts-mend = Write them

gap-signer = The signature is incomplete
gap-signer-effect = The dossier will end with blank lines.
gap-signer-mend = Name the signer

gap-registration = The organisation’s details are missing
gap-registration-effect = If it is registered, the summary should give its name and number.
gap-registration-mend = Enter the details

gap-inn = { $count } { $count ->
        [one] participant has
       *[other] participants have
    } no taxpayer number
gap-inn-effect = The table of participants and the register will lack it.
gap-inn-mend = Add the number

gap-role = { $count } { $count ->
        [one] participant has
       *[other] participants have
    } no role in the cluster
gap-role-effect = Without one, an organisation is not counted as industrial.
gap-role-mend = Choose the role

gap-full-name = { $count } { $count ->
        [one] participant has
       *[other] participants have
    } no full name
gap-full-name-effect = The short one is printed instead.
gap-full-name-mend = Add the full name

gap-address = { $count } { $count ->
        [one] participant has
       *[other] participants have
    } no address
gap-address-effect = The annexed register will lack it.
gap-address-mend = Add the address

gap-road-map = There is no road map
gap-road-map-effect = The dossier will say nothing of the cluster’s plans.
gap-road-map-mend = Start from the template

gap-late = { $count } { $count ->
        [one] milestone is past its date
       *[other] milestones are past their dates
    }
gap-late-effect = The dossier will say so. Mark what is done, or move the date.
gap-late-mend = Open the milestone
gap-late-list = Open the milestones

gap-links = There are no links between participants
gap-links-effect = The dossier will have no cluster map and no chapter on links.
gap-links-mend = Add a link

gap-unconfirmed = { $count } { $count ->
        [one] link awaits
       *[other] links await
    } confirmation
gap-unconfirmed-effect = Until then they are not printed. You can enter an answer that came by telephone.
gap-link = { $supplier } → { $customer }
gap-unconfirmed-mend = Open the link
gap-unconfirmed-list = Open the links

gap-totals = { $count } { $count ->
        [one] column has
       *[other] columns have
    } no total
gap-totals-effect = A total leaves no value out, and needs at least three. If some are printed without names, three of those must be other than zero.
gap-totals-promised = the total would give away answers that were promised “total only”: choose “Total only” for the column, or ask again
gap-totals-withheld = answers that were promised not to be printed: { $count }. Ask again: it is enough to confirm them
gap-totals-not-printed = asked for as “total only”, but set to “Not printed”: choose “Total only” for the column
gap-totals-list = Collect the figures

gap-values = { $count } { $count ->
        [one] column has
       *[other] columns have
    } gaps
gap-values-effect = The dossier’s figures will not cover all participants.
gap-values-unknown = no value for { $count } of { $total }
gap-values-request = Open the request
gap-values-fill = Type them in
gap-values-list = Fill the gaps

gap-contracts = { $count } { $count ->
        [one] link does
       *[other] links do
    } not say whether the contract is signed
gap-contracts-effect = Until somebody answers, the dossier says “no contract stated”, whatever was typed under “Contract”.
gap-contracts-mend = Say if it is signed

dossier-instead-of-tables = These tables include private data. Send the authorities the dossier’s annexes.
