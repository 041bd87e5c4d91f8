"""The register of decisions, repeals and dissents.

Nothing here adds a decision: `finalise` in `assembly.operations.ballots` does, when a result
becomes final.
"""
