# The road map: milestones, action items and the reports on them.

roadmap-empty = Вех пока нет. Организаторы составляют дорожную карту по образцу из 14 типовых вех или добавляют их по одной.
roadmap-new = Новая веха или поручение
roadmap-template = Составить по образцу
roadmap-milestones = Вехи
roadmap-action-items = Поручения
roadmap-done = Выполнено вех
roadmap-overdue = Просрочено
roadmap-all = Вся дорожная карта
table-roadmap = Дорожная карта

roadmap-chart = Сроки вех
roadmap-chart-part = Ближайшие вехи: { $shown } из { $total }
roadmap-chart-alt = Диаграмма Ганта. Сроки и состояние вех перечислены ниже.
roadmap-chart-note = { $due }, { $status }
roadmap-chart-earlier = ← { $due }, { $status }
roadmap-chart-today = сегодня, { $day }

## One item

record-name-action_item = Пункт дорожной карты
action-what = Что сделать
action-state = Состояние
action-who = Ответственный
action-decision = Решение
action-open-decision = Открыть решение
action-open-project = Открыть проект
action-stage-planned = в плане
action-stage-soon = скоро срок
action-stage-overdue = просрочено
action-stage-reported = есть отчёт
action-stage-done = выполнено
action-stage-cancelled = отменено
action-on-paper = { $stage ->
        [done] выполнено
        [reported] представлен отчёт
        [overdue] срок истёк
       *[planned] запланировано
    }
action-everybody = Все участники
action-staff = Организаторы
action-person = { $person } ({ $who })
action-with-assignee = { $who }: { $text } — до { $due }
action-other-owner = Кто-то другой…
action-done = Отметить выполнение
action-reopen = Вернуть в работу
action-told-with-minutes = Ответственный узнает о поручении вместе с протоколом.
action-will-be-announced = Веха выполнена. Участники узнают об этом в ближайшее рабочее утро.
action-done-late = День выполнения ({ $day }) можно исправить в карточке кнопкой «Изменить».
action-is-done = Это уже выполнено. Если отметка ошибочна, организатор может вернуть пункт в работу.
action-is-cancelled = Этот пункт отменён, отчёт не нужен.
action-not-theirs = За это отвечает другая организация, поэтому записать сообщение как отчёт нельзя.
task-reported = Пришёл отчёт: осталось отметить выполнение
task-reported-button = Прочитать отчёт
task-unattended = Срок прошёл. Отметьте выполнение или назначьте новый
task-owner-left = Нужно назначить нового ответственного

## Its form

form-name-action_item = веха или поручение
form-send-action_item = Записать
form-name-meeting_action_item = поручение
form-send-meeting_action_item = Записать поручение
form-name-project_milestone = веха проекта
form-send-project_milestone = Добавить веху
label-action_text = Что сделать
question-action_text = <b>Что нужно сделать?</b>
label-action_for = Кто отвечает
question-action_for = <b>Кто отвечает?</b>
action-for-organisation = Организация
action-for-person = Человек
action-for-everybody = Все участники
action-for-staff = Организаторы
label-action_organisation = Организация
question-action_organisation = <b>Какая организация?</b>
label-action_person = Ответственный
question-action_person = <b>Кто именно?</b>
label-action_due = Срок
question-action_due = <b>До какого числа?</b> Например: 11 июля. Прошедшую дату пишите с годом.
field-action_due = <b>Срок</b>
label-action_done_on = Выполнено
question-action_done_on = <b>Когда это выполнено?</b> Например: 15.01.2026.
label-action_result = Результат
question-action_result = <b>Какой нужен результат?</b> Например: протокол, перечень проектов.
label-action_phase = Этап
question-action_phase = <b>К какому этапу относится веха?</b> О вехах узнают все участники, о поручении — только ответственный.
phase-none = Без этапа: это поручение
phase-project = Проект «{ $title }»
phase-development = Развитие кластера
phase-initiation = Инициирование
phase-assembly = Общее собрание
phase-strategy = Стратегические документы
phase-legal_form = Специализированная организация
phase-agreement = Соглашение участников
phase-formalisation = Официальное оформление

## Reports

record-name-report = Отчёт
reports = Отчёты
report-title = Отчёт: { $name }
report-at = Дата
report-new = Сообщить о выполнении
report-enter = Внести отчёт за организацию
report-file-as = Отчёт о выполнении
report-is-entered = Внесён организатором со слов организации.
report-saved = Отчёт записан.
report-to-confirm = Отчёт записан. Выполнение вехи отмечают организаторы.
form-name-report = отчёт о выполнении
form-send-report = Отправить отчёт
label-report_text = Что сделано
question-report_text = <b>Что сделано?</b> Назовите результат, номер и дату документа. Можно приложить файлы.
label-report_files = Файлы
question-report_files = <b>Файлы.</b> Пришлите документы или фото, до 20 МБ каждый.
field-report_files = <b>Файлы</b> Документы или фото, до 20 МБ каждый.

## Messages

news-paragraph = <b>{ $heading }</b>
    { $lines }
news-line = { $event ->
        [assigned] { $text } — до { $due }
        [moved] { $text }: было { $old }, стало { $due }
        [done] { $text } — { $who }
        [closed] { $text }
        [cancelled] { $text }
       *[other] { $text } — { $who }, срок { $due }
    }
news-milestone-assigned = { $count ->
        [1] Вы отвечаете за веху
       *[other] Вы отвечаете за вехи
    }
news-milestone-done = { $count ->
        [1] Веха выполнена
       *[other] Вехи выполнены
    }
news-milestone-reopened = { $count ->
        [1] Веха возвращена в работу
       *[other] Вехи возвращены в работу
    }
news-milestone-cancelled = { $count ->
        [1] Веха отменена
       *[other] Вехи отменены
    }
news-milestone-moved = { $count ->
        [1] Срок вехи перенесён
       *[other] Сроки вех перенесены
    }
news-milestone-overdue = { $count ->
        [1] Веха просрочена
       *[other] Вехи просрочены
    }
news-milestone-soon = { $count ->
        [1] Скоро срок вехи
       *[other] Скоро сроки вех
    }
news-action-assigned = { $count ->
        [1] Вам дано поручение
       *[other] Вам даны поручения
    }
news-action-done = { $count ->
        [1] Поручение выполнено
       *[other] Поручения выполнены
    }
news-action-closed = { $count ->
        [1] Поручение закрыто, отчёт больше не нужен
       *[other] Поручения закрыты, отчёты больше не нужны
    }
news-action-reopened = { $count ->
        [1] Поручение возвращено в работу
       *[other] Поручения возвращены в работу
    }
news-action-cancelled = { $count ->
        [1] Поручение отменено, делать его не нужно
       *[other] Поручения отменены, делать их не нужно
    }
news-action-moved = { $count ->
        [1] Срок поручения перенесён
       *[other] Сроки поручений перенесены
    }
news-reassigned = <b>Ответственный сменился, отчёт от вас не нужен:</b> { $text }
news-deleted = Пункт дорожной карты со сроком { $due }, за который вы отвечали, удалён. Делать его не нужно.

## The template

form-name-roadmap_template = дорожная карта по образцу
form-send-roadmap_template = Составить
label-template_date = День собрания
question-template_date = <b>День общего собрания,</b> от которого отсчитываются сроки. Если оно уже прошло, укажите и год: 05.07.2016.
field-template_date = <b>День общего собрания</b> От него отсчитываются сроки. Он может быть и в прошлом.
label-template_host = Якорная организация
question-template_host = <b>Кто отвечает за собрание, отбор проектов и учреждение?</b> Обычно якорная организация. Если никого не выбрать, отвечают организаторы.
label-template_centre = Центр развития
question-template_centre = <b>Кто отвечает за реестр, карту кластера, программу и соглашение?</b> Обычно центр кластерного развития.
label-template_authority = Орган власти
question-template_authority = <b>Кто отвечает за утверждение программы и официальное оформление?</b> Обычно орган власти.
roadmap-redate = Пересчитать сроки
roadmap-has-template = Дорожная карта по образцу уже составлена. Вехи можно добавлять по одной.
roadmap-template-applied = { $past ->
        [0] Дорожная карта составлена.
        [one] Дорожная карта составлена. Срок { $past } вехи уже прошёл: отметьте выполнение или назначьте новый.
       *[other] Дорожная карта составлена. Сроки { $past } вех уже прошли: отметьте выполненные, остальным назначьте новые.
    }
template-founding_decision = Принципиальное решение о создании кластера
template-initiative_group = Инициативная группа и обоснование целесообразности
template-register = Анкетирование и реестр потенциальных участников
template-assembly = Общее собрание потенциальных участников
template-legal_form = Опрос об организационно-правовой форме
template-cluster_map = Матрица функциональной связанности и карта кластера
template-project_selection = Отбор совместных кластерных проектов
template-draft_programme = Проект программы (стратегии) развития кластера
template-charter = Устав и пакет учредительных документов
template-agreement = Соглашение об участии в кластере
template-founding_meeting = Учредительное собрание специализированной организации
template-registration = Государственная регистрация специализированной организации
template-programme = Утверждение программы развития и состава совета кластера
template-official_status = Официальное оформление: заявка и включение в реестр
template-result-founding_decision = Протокол органа, который принял решение
template-result-initiative_group = Аналитическая записка о факторах и конкурентных преимуществах; перечень потенциальных участников
template-result-register = Анкеты участников; реестр потенциальных участников
template-result-assembly = Протокол собрания; лист регистрации; перечень поручений
template-result-legal_form = Сравнительная справка о формах; сводка итогов опроса
template-result-cluster_map = Матрица кооперационных связей; функциональная карта кластера
template-result-project_selection = Перечень приоритетных проектов; паспорта проектов
template-result-draft_programme = Проект программы развития
template-result-charter = Проект устава; проект решения об учреждении; согласия собственников учреждений-учредителей
template-result-agreement = Подписанное соглашение; список подписантов
template-result-founding_meeting = Решение (протокол) об учреждении; утверждённый устав; решение об избрании органов
template-result-registration = Лист записи ЕГРЮЛ; свидетельство о постановке на учёт
template-result-programme = Утверждённая программа развития; протокол собрания участников кластера; положение о совете кластера
template-result-official_status = Заявление и комплект документов; уведомление о включении в реестр
