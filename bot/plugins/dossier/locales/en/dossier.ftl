# The dossier: the page, its form, and the summary in Word.

dossier = Dossier
dossier-archive = The archive has the dossier in Word, and its annexes.

form-name-cluster_profile = texts for the dossier
form-send-cluster_profile = Save
dossier-texts-summary = Fill in what you need: empty fields are left out of the dossier. The rest comes from the register, the minutes and the road map.
dossier-texts-organisation = Organisation
dossier-texts-long = The text about the cluster and the proposals will be printed in full, but the summary may run over one page. To keep it on one, shorten them by { $excess } { $excess ->
        [one] character
       *[other] characters
    }.
question-dossier_addressee = <b>Who is the dossier for?</b>

    It goes on the title page as you write it. For example: Regional Ministry of Industry and Trade.
label-dossier_addressee = Addressee
question-dossier_about = <b>About the cluster</b>

    Two or three sentences that open the summary: whom the cluster brings together, and why. For example: “The cluster unites the region’s makers of medical devices, clinics and universities. Its aim is to mass-produce implants.”
label-dossier_about = About the cluster
question-dossier_proposals = <b>Proposals</b>

    What you ask of the addressee. For example: “We ask you to enter the cluster in the regional register.” The summary stays on one page if this and the text about the cluster have no more than 1,000 characters together.
label-dossier_proposals = Proposals
question-dossier_signer_post = <b>The signer’s post</b>

    For example: Chair of the Cluster Council.
label-dossier_signer_post = Signer’s post
question-dossier_signer_name = <b>Who signs the dossier?</b>

    The name is printed beside the line for the signature. For example: Anna Smith.
label-dossier_signer_name = Signer’s name
question-cluster_type = <b>As what type of cluster will it be formalised?</b>
label-cluster_type = Type of cluster
cluster-type-industrial = Industrial
cluster-type-innovative = Innovative territorial
cluster-type-regional = Regional
question-cluster_specialisation = <b>The cluster’s specialisation</b>

    You can remove it if the text about the cluster names it.
label-cluster_specialisation = Specialisation
question-specialised_organisation = <b>The specialised organisation</b>

    The legal entity that runs the cluster, if there is one yet. For example: Medical Cluster Association.
label-specialised_organisation = Specialised organisation
question-registration_number = <b>The specialised organisation’s registration number</b>

    In Russia, its OGRN. Leave it empty until it is registered.
label-registration_number = Registration no.
question-cluster_legal_form = <b>The organisation’s legal form</b>

    For example: association. If the general assembly has chosen one here, the dossier cites its decision instead.
label-cluster_legal_form = Legal form


## The Word file

dossier-title = Cluster dossier
dossier-as-of = as of { $day }

dossier-roadmap = Road map
dossier-roadmap-lead = The road map has { $total } milestones: { $parts }.
dossier-roadmap-count = The road map has { $total } { $total ->
        [one] milestone
       *[other] milestones
    }.
dossier-roadmap-done = { $count } done
dossier-roadmap-reported = { $count } reported as done
dossier-roadmap-ahead = { $count } planned
dossier-roadmap-late = { $count } overdue
dossier-roadmap-all-alike = The road map has { $total ->
        [1] one milestone, which is
        [2] two milestones, both of which are
       *[other] { $total } milestones, all of which are
    } { $state ->
        [done] done
        [reported] reported as done
        [late] overdue
       *[ahead] planned
    }.
dossier-roadmap-last = { $total ->
        [1] Its due date is
       *[other] The due date of the last one is
    } { $day }.
dossier-roadmap-figure = Schedule of milestones
dossier-roadmap-figure-part = Schedule of milestones { $first }–{ $last }
dossier-roadmap-table = Milestones of the road map
dossier-roadmap-column-result = Milestone and result
dossier-roadmap-expected = Expected: { $result }
dossier-roadmap-decided = A decision was adopted ({ $source })
dossier-roadmap-projects = The milestones of joint projects are not counted here: their passports list them.
dossier-roadmap-estimates = Where only a month is given, the date of completion is approximate.

dossier-links = Links between participants
dossier-column-supplier = Supplier
dossier-column-customer = Customer
dossier-column-subject = Subject

dossier-annexes = Annexes
dossier-contents = Contents
dossier-summary = Summary
dossier-cite-annexes = { $count ->
    [1] annex { $first }
    [2] annexes { $first } and { $last }
   *[other] annexes { $first }–{ $last }
}
dossier-annex-minutes = Minutes No. { $number } of { $day } ({ $body })
dossier-annex-passport = Project passport — { $title }
dossier-scan = { $count ->
    [1] — scan
   *[other] — scan { $number }
}
dossier-with-scan = with a copy of the signed paper
dossier-adopted = (as adopted: { $source })
dossier-sent-separately = { $title }: submitted separately

# The CLDR pattern for a month in a table.
paper-month-pattern = MMM y
paper-table = Table { $number }. { $title }
paper-figure = Figure { $number }. { $title }
