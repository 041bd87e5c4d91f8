# Milestone reminders and tasks.

reminder-soon = { $days ->
        [one] <b>Через { $days } день, { $due }, срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }».</b>
        [few] <b>Через { $days } дня, { $due }, срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }».</b>
       *[other] <b>Через { $days } дней, { $due }, срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }».</b>
    }
    Ответственный: { $responsible }. Сообщите кнопкой, как идёт работа.
reminder-today = <b>Сегодня, { $due }, срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }».</b>
    Ответственный: { $responsible }. Отметьте выполнение или сообщите, что мешает.
reminder-overdue = <b>Срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }» истёк: { $due }. Сообщите, как идёт работа.</b>
    Ответственный: { $responsible }.
reminder-summary = <b>Напоминаем о вехах: { $count }.</b> Откройте веху и сообщите, как идёт работа.
    { $lines }
reminder-more = И ещё { $count }: их показывает дорожная карта.
task-milestone = веха № { NUMBER($number, useGrouping: 0) }: { $title }
task-report-done = подтвердить выполнение вехи № { NUMBER($number, useGrouping: 0) }
task-report-postponement = ответить на просьбу о переносе вехи № { NUMBER($number, useGrouping: 0) }

task-overdue = { $count ->
        [one] просрочена веха
        [few] просрочены { $count } вехи, самая ранняя —
       *[other] просрочено { $count } вех, самая ранняя —
    } № { NUMBER($number, useGrouping: 0) }: { $title }

milestones-pending = Вехи дорожной карты
milestone-named = Веха № { $number } «{ $title }»
milestone-entered-started = В работе
milestone-entered-done = Выполнена
milestone-entered = <b>Организатор отметил со слов вашей организации: веха № { $number } «{ $title }» — { $answer }.</b> Если это не так, откройте веху и исправьте.
