INHERIT: common.yml
site_name: Вече
site_url: !ENV [DOCS_URL_RU, "http://127.0.0.1:8000/ru/"]
docs_dir: ru
theme:
  language: ru

nav:
  - Обзор:
      - О программе: index.md
      - limits.md
      - security.md
      - ballot-file.md
      - Изменения (англ.): changelog.md
  - Представителю: members.md
  - Организатору:
      - organisers.md
      - Основы:
          - organisers/rules.md
          - organisers/from-a-message.md
          - organisers/mistakes.md
          - organisers/hand-over.md
      - Участники:
          - organisers/import-list.md
          - organisers/people.md
          - organisers/columns.md
          - organisers/import-figures.md
          - organisers/ask-for-figures.md
          - organisers/bodies.md
      - Собрания:
          - organisers/meeting-papers.md
          - organisers/hall.md
          - organisers/minutes.md
      - Голосования:
          - organisers/absentee-vote.md
          - organisers/options.md
          - organisers/polls.md
      - Сообщения:
          - organisers/announcements.md
          - organisers/inbox.md
          - organisers/telegram-group.md
      - План и документы:
          - organisers/road-map.md
          - organisers/cooperation.md
          - organisers/documents.md
          - organisers/dossier.md
  - Оператору:
      - operators.md
      - first-hour.md
      - scaling.md
      - commands.md
      - settings.md
  - Разработчику:
      - Как помочь проекту (англ.): contributing.md
      - Архитектура (англ.): architecture.md
      - Правила продукта (англ.): product-rules.md
      - Справочник по фреймворку (англ.): framework.md
      - Словарь терминов (англ.): glossary.md
      - Замеры скорости (англ.): benchmarks.md
      - Инструкции (англ.):
          - Новое поле: contributing/adding-a-field.md
          - Новая команда в чате: contributing/adding-a-command.md
          - Новый модуль: contributing/adding-a-plugin.md
          - Устройство экрана: contributing/building-a-screen.md
          - Как написать тест: contributing/writing-a-test.md
          - Проверки: contributing/checks.md
          - Стиль кода: contributing/style.md
          - Изменение схемы: contributing/changing-the-schema.md
          - Данные выпущенных версий: contributing/released-data.md
          - Зависимости: contributing/dependencies.md
          - Документация: contributing/documentation.md
          - Выпуск версии: contributing/releasing.md
