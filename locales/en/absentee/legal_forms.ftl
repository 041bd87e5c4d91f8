# Labels for the legal form guide; the content is in a data file.

guide = Legal forms
guide-aside = Guide
guide-aside-text = How an association, a non-profit, a foundation and other forms differ.
guide-body = How the legal forms differ in their founders, governance, profit and liability.
guide-form = { $summary }.
guide-more = More
guide-summary = Main features
guide-founders = Founders
guide-governance = Governance
guide-profit = Profit
guide-member_liability = Liability
guide-exit = Leaving
guide-laws = Law
guide-back = All forms
guide-column-form = Legal form
guide-put-to-vote = Put to the vote
label-offered_legal_forms = Forms
question-offered_legal_forms = <b>Which forms do we offer?</b>
    
    Mark them. You can also type an option of your own.
field-offered_legal_forms = <b>Which forms do we offer?</b>
guide-ask-with-own = { field-offered_legal_forms }
    
    Besides those that you mark: { $options }
label-own_legal_forms = Own options
question-own_legal_forms = <b>Which options of your own do you add?</b>
    
    One on each line.
question-legal_resolution = <b>Replace a ready-made resolution?</b>
    
    Type an option and your own words. For example:
    Association: To create the association Medtech
guide-compare = Compare forms
guide-resolution-gist = To create the cluster’s specialised organisation in the form that wins.
guide-resolution-gist-or-existing = To create the cluster’s specialised organisation in the form that wins, or to assign its functions to an existing one.
guide-comparison = How the forms differ
guide-compare-short = Compare
guide-is-no-advice = This is a guide, not legal advice.
guide-to-forms = Guide to forms
guide-in-brief = <b>{ $name }</b>
    { $form ->
        [association] + Every participant has a vote
            − No profit to share; relies on fees
        [ano] + Decides fast; suits grants
            − Participants are not its members
        [ooo] + Simple to set up; may earn a profit
            − Votes follow stakes; 50 members at most
        [nao] + Open to investors and the region
            − Votes follow shares; needs a registrar
        [fund] + Suits raising and giving grants
            − No members; only a court can close it
        [economic_partnership] + Very flexible management
            − Rare; 50 members at most
       *[existing_organisation] + No registration; staff in place
            − Conflicts with its own business
    }
guide-back-to-comparison = To the comparison
guide-question = In what legal form should the cluster’s specialised organisation be created?
guide-agenda-item = The legal form of the cluster's specialised organisation
guide-option-association = Association
guide-option-ano = Non-profit (ANO)
guide-option-ooo = LLC (OOO)
guide-option-nao = Non-public JSC
guide-option-fund = Foundation
guide-option-economic_partnership = Economic partnership
guide-option-existing_organisation = Existing organisation
guide-option-other = Another form

# These are stored with a ballot when it is prepared.

guide-hint-association = One member, one vote; free to join and to leave
guide-hint-ano = A non-profit that its founders govern; no members
guide-hint-ooo = Votes follow stakes; profit can be shared
guide-hint-nao = Votes follow shares; dividends can be paid
guide-hint-fund = No membership; a board of trustees is required
guide-hint-economic_partnership = An agreement sets the rules; up to 50 members
guide-hint-existing_organisation = No new legal entity; it is named separately
guide-hint-other = It is chosen by a separate decision
guide-resolution-association = To create the cluster's specialised organisation in the form of an association (union).
guide-resolution-ano = To create the cluster's specialised organisation in the form of an autonomous non-profit organisation.
guide-resolution-ooo = To create the cluster's specialised organisation in the form of a limited liability company.
guide-resolution-nao = To create the cluster's specialised organisation in the form of a non-public joint-stock company.
guide-resolution-fund = To create the cluster's specialised organisation in the form of a foundation.
guide-resolution-economic_partnership = To create the cluster's specialised organisation in the form of an economic partnership.
guide-resolution-existing_organisation = To assign the functions of the cluster's specialised organisation to an existing organisation, without creating a new legal entity. That organisation is to be named by a separate decision.
guide-resolution-other = To create the cluster's specialised organisation in a legal form other than those put to the vote. That form is to be chosen by a separate decision.
