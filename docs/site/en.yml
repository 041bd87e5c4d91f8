INHERIT: common.yml
site_name: Veche
site_url: !ENV [DOCS_URL_EN, "http://127.0.0.1:8000/"]
docs_dir: en
theme:
  language: en

nav:
  - Overview:
      - About Veche: index.md
      - limits.md
      - security.md
      - ballot-file.md
      - changelog.md
  - For members: members.md
  - For organisers:
      - organisers.md
      - Basics:
          - organisers/rules.md
          - organisers/from-a-message.md
          - organisers/mistakes.md
          - organisers/hand-over.md
      - Participants:
          - organisers/import-list.md
          - organisers/people.md
          - organisers/columns.md
          - organisers/import-figures.md
          - organisers/ask-for-figures.md
          - organisers/bodies.md
      - Meetings:
          - organisers/meeting-papers.md
          - organisers/hall.md
          - organisers/minutes.md
      - Ballots:
          - organisers/absentee-vote.md
          - organisers/options.md
          - organisers/polls.md
      - Messages:
          - organisers/announcements.md
          - organisers/inbox.md
          - organisers/telegram-group.md
      - Plan and papers:
          - organisers/road-map.md
          - organisers/cooperation.md
          - organisers/documents.md
          - organisers/dossier.md
  - For operators:
      - operators.md
      - first-hour.md
      - scaling.md
      - commands.md
      - settings.md
  - For contributors:
      - contributing.md
      - architecture.md
      - product-rules.md
      - framework.md
      - glossary.md
      - benchmarks.md
      - Recipes:
          - contributing/adding-a-field.md
          - contributing/adding-a-command.md
          - contributing/adding-a-plugin.md
          - contributing/building-a-screen.md
          - contributing/writing-a-test.md
          - contributing/checks.md
          - contributing/style.md
          - contributing/changing-the-schema.md
          - contributing/released-data.md
          - contributing/dependencies.md
          - contributing/documentation.md
          - contributing/releasing.md
