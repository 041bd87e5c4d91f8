# Connectedness: figures, map, matrix and benchmarks.

connectedness-title = Connectedness
connectedness-links = Confirmed links
connectedness-links-value = { $total }, of which active: { $active }
connectedness-pairs = Linked pairs
connectedness-group = Largest connected group
connectedness-part = { $part } of { $total }
connectedness-density = Density
connectedness-decimal = { $whole }.{ $tenths }% of possible pairs
connectedness-industrial = Industrial participants
connectedness-against = { $count } (benchmark: { $minimum } or more){ $unknown ->
        [0] {""}
       *[other] ; participants without a role in the cluster, not counted: { $unknown }
    }
connectedness-basis = Pairs, the group and density count active links between participants with a vote.
connectedness-unlinked = Without active links: { $count }
connectedness-linked = With active links: { $count }
connectedness-awaiting = Links awaiting confirmation: { $count }
connectedness-counts = As supplier: { $given }, as customer: { $received }

connectedness-map = Who supplies whom
connectedness-map-part = { $shown } of { $total } partners: { $organisation }
connectedness-map-alt = A map of links. The list gives the same facts.
connectedness-legend = Arrows point to customers; dashed links are planned
connectedness-legend-unlinked = Red marks participants without active links

connectedness-matrix = Matrix for Excel
connectedness-matrix-title = Matrix of links
connectedness-matrix-corner = Rows are suppliers, columns are customers.
    Cells count active links,
    with planned ones in brackets.
connectedness-matrix-count = Active links (planned)

benchmarks-title = Shares and benchmarks
benchmarks-share-rule = Benchmark: other participants use { $minimum }% or more of each industrial participant’s output. Organisations declare their own shares.
benchmarks-share = { $name }: { $percent }%
benchmarks-below = Share below the benchmark: { $count }
benchmarks-undeclared = Share not declared: { $count }
benchmarks-reached = Share at or above the benchmark: { $count }
benchmarks-others = Shares of other participants: { $count }
benchmarks-without-role = No role in the cluster, enter it on the profile: { $count }
benchmarks-checked = These are benchmarks, not a test of legal compliance. They were checked against the rules in force on { $day }.
benchmarks-unchecked = These are benchmarks, not a test of legal compliance. They have not been checked against the rules in force.
benchmarks-edit = Change the benchmarks
benchmarks-saved = Benchmarks saved.
benchmarks-count-shape = Enter a whole number, such as 10.
form-name-benchmarks = benchmarks of connectedness
form-send-benchmarks = Save
question-min_share_percent = <b>What share of output is the benchmark?</b> A percentage, such as 20.
question-min_industrial = <b>What number of industrial participants is the benchmark?</b> These are manufacturers, suppliers and engineering companies with a vote.
question-benchmarks_checked_on = <b>When did you check the benchmarks against the rules in force?</b> For example, 5 July 2016.
label-min_share_percent = Share of output, %
label-min_industrial = Industrial participants
label-benchmarks_checked_on = Checked on
