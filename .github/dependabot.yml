version: 2
updates:
  # Dependabot finds the lock files only while their names end in .txt, and while they are in the
  # root or one folder below it. It changes each pin on its own, so run `make lock UPGRADE=` on its
  # branch to make them fit together.
  - package-ecosystem: pip
    directory: /
    schedule:
      interval: monthly
    versioning-strategy: increase-if-necessary
    ignore:
      - dependency-name: pydantic-core # pydantic names its exact version
    groups:
      python:
        patterns: ["*"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
