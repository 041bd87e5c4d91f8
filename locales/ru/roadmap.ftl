# The road map: milestones, action items and the reports on them.

roadmap-empty = В дорожной карте пока пусто
roadmap-empty-for-staff = Вставьте готовый план, добавьте пункты по одному или начните с образца из 14 типовых пунктов.
roadmap-empty-for-members = Когда организаторы составят план, здесь будет видно, что уже сделано и что впереди.
roadmap-new = Добавить пункт
roadmap-add = Добавить
roadmap-export = Скачать в Excel
roadmap-show = Открыть дорожную карту
roadmap-summary = Что кластер уже сделал и что впереди.
roadmap-mark-this = Выполнено: { $text }
roadmap-which-done = Что выполнено?
roadmap-something-else = То, чего нет в плане
roadmap-whole = Вся дорожная карта
roadmap-template = Составить по образцу
roadmap-action-items = Поручения
roadmap-earlier = Завершено больше года назад
roadmap-done = Выполнено
roadmap-progress = Выполнено { $done } из { $total }
roadmap-of-total = из { $total } { $total ->
        [one] пункта
       *[other] пунктов
    }
roadmap-next-due = Ближайший срок
roadmap-last-due = Завершение
roadmap-unit = { $count ->
        [one] пункт
        [few] пункта
       *[other] пунктов
    }
roadmap-late-count = { $count ->
        [1] У одного прошёл срок
       *[other] У { $count } прошёл срок
    }
table-roadmap = Дорожная карта (служебная)

## The Gantt chart

gantt-title = График дорожной карты
gantt-open = График
gantt-summary = Сроки дорожной карты на диаграмме Ганта.
gantt-summary-of-page = На этой странице — пункты { $first }–{ $last } из { $total }.
gantt-next = Следующая страница
gantt-previous = Предыдущая страница
gantt-alt = Диаграмма Ганта. Те же сроки есть в перечне пунктов дорожной карты.
gantt-item = Пункт
# The same heading in papers.
gantt-milestone = Мероприятие
gantt-day = Дата
gantt-ahead = в плане
gantt-under-way = в работе
gantt-bar = полоса — расчётное время на подготовку
gantt-months = янв,фев,мар,апр,май,июн,июл,авг,сен,окт,ноя,дек
gantt-quarters = I кв.,II кв.,III кв.,IV кв.

## One item

record-name-action_item = Пункт плана или поручение
search-kind-action_item = Дорожная карта и поручения
action-what = Что сделать
action-state = Состояние
action-who = Ответственный
action-item = Поручение
action-expected = Ожидаемый результат
action-due-by = До { $day }
action-was-due = Срок прошёл { $day }
action-due-in-year = срок в { $year } году
action-done-on = Выполнено { $day }
action-done-about = Выполнено примерно { $day }
action-done-by-decision = Выполнение подтверждено решением ({ $citation }).
action-decision-repealed = Решение, которым он выполнен ({ $citation }), отменено.
action-keep-done = Оставить выполненным
action-open-decision = Открыть решение
action-status-planned = В плане
action-status-active = В работе
action-status-late = Срок прошёл
action-status-reported = Есть отчёт
action-status-done = Выполнено
action-status-cancelled = Отменено
action-stage-planned = в плане
action-stage-soon = скоро срок
action-stage-overdue = срок прошёл
action-stage-reported = есть отчёт
action-stage-done = выполнено
action-stage-cancelled = отменено
action-everybody = Все участники
action-staff = Организаторы
action-nobody = Без ответственного
action-everybody-in-sentence = все участники
action-staff-in-sentence = организаторы
action-in-charge = Ответственный — { $who }
action-owner = Ответственный — { $who }.
action-person = { $person } ({ $who })
action-with-assignee = { $who }: { $text } — до { $due }
action-other-owner = Кто-то другой…
action-name-owner = Назначить ответственного
action-owners-told = Сообщение получат и новый ответственный, и прежний.
action-all-told = Сообщение об этом получат все участники.
action-done = Отметить выполнение
action-done-and-tell = Отметить и сообщить всем
action-marked = <b>✓ Выполнено { $day } года</b>
action-reminder-news = Напоминаем: ждём отчёта { $by }
action-reopen = Вернуть в работу
action-reopen-sure = Вернуть пункт в работу?
action-reopen-and-tell = Вернуть в работу, сообщив всем
action-is-yours = За это отвечаете вы
action-is-reported = Ответственный сообщил о выполнении
action-awaits-staff = Осталось, чтобы организаторы прочли отчёт и отметили выполнение.
action-needs-no-report = Делать это больше не нужно
action-unpublished = Поручение ждёт протокола
action-told-with-minutes = Ответственный узнает о нём вместе с протоколом.
action-told-at = Участники узнают { $day } в { $time }.
action-is-history = <b>Об этом никому не сообщаем:</b> пункт внесён задним числом. Чтобы сообщить, отправьте объявление.
action-tell-now = Сообщить сейчас
action-told = Сообщение участникам отправлено.
action-no-news-waits = Сообщение об этом пункте уже не ждёт отправки.
action-is-done = Это уже выполнено. Если отметка ошибочна, организатор может вернуть это в работу.
action-is-cancelled = Это отменено, отчёт не нужен.
action-not-theirs = За это отвечает другая организация, поэтому записать сообщение как отчёт нельзя.
task-reported = Пришёл отчёт: осталось отметить выполнение
task-reported-button = Прочитать отчёт
task-owner-left = Нужно назначить нового ответственного
task-decision-repealed = Решение отменено: пункт по-прежнему выполнен?
task-ask-observer = Договоритесь с наблюдателем: { $name }
task-late-advice = Отметить выполнение или перенести срок

## Its form

form-name-action_item = пункт дорожной карты
form-name-reached_milestone = выполнено вне плана
form-send-reached_milestone = Да, выполнено
form-send-action_item = Записать
form-name-meeting_action_item = поручение
form-send-meeting_action_item = Записать поручение
form-name-milestone_result = выполнение пункта дорожной карты
form-send-milestone_result = Да, выполнено
action-done-that-day = { form-send-milestone_result } { $day }
action-done-review = Отметить выполнение пункта «{ $text }»?
action-done-review-told = Все участники узнают в течение десяти минут.
roadmap-item-review = Записать «{ $text }»?
action-tell-of-move = <b>Кому сообщить о новом сроке?</b>
action-tell-of-second-move = { action-tell-of-move }
    Сообщение о прошлом переносе ещё не ушло, поэтому этот срок узнают все. Причину получат только те, кого вы выберете сейчас.
action-tell-all = Перенести и сообщить всем
action-tell-owner = Сообщить лишь ответственному
action-tell-nobody = Перенести без общей рассылки
action-tell-of-result = <b>Сообщить участникам о выполнении заново?</b>
label-action_text = Что сделать
question-action_text = <b>Что нужно сделать?</b>
action-ask-what-is-done = <b>Что сделано?</b>
    Например: Кластер включён в реестр
question-action_rows = <b>Что нужно сделать?</b>
    { roadmap-is-public }
    Можно вставить список или таблицу со сроками.
roadmap-is-public = Это увидят все участники кластера в дорожной карте.
roadmap-rows-without-dates = В этих строках нет сроков. Допишите срок к каждой, например «Выставка — 15 мая», и отправьте список ещё раз.
roadmap-row-several-dates = В одной строке несколько дат, и неясно, какая из них срок. Напишите каждый пункт с новой строки и с одним сроком, например «Выставка — 15 мая», и отправьте ещё раз.
roadmap-rows-review = Добавить { $count } { $count ->
        [one] пункт
        [few] пункта
       *[many] пунктов
    }?
roadmap-rows-added = { $count ->
        [one] Добавлен { $count } пункт
        [few] Добавлены { $count } пункта
       *[other] Добавлено { $count } пунктов
    }.
roadmap-rows-hint = Этап — «{ phase-development }».
roadmap-rows-left-out = <b>Не вошло, срок не указан, неясен, прошёл или не сходится с днём недели:</b>
    { $lines }
    Чтобы добавить и это, исправьте список: в каждой строке один пункт и один срок.
roadmap-rows-known = <b>Уже есть в дорожной карте и повторно не добавятся:</b>
    { $titles }
roadmap-rows-none-new = В этом плане нет новых пунктов
roadmap-has-namesake = ⚠️ В дорожной карте уже есть «{ $text }» со сроком { $due }. Появится ещё один пункт. Чтобы изменить прежний, откройте его.
roadmap-row = { $number }. { $row }
roadmap-row-period = { $due } («{ $words }»)
roadmap-row-unused = <i>не вошло: { $words }</i>
roadmap-row-no-owner = <i>без ответственного («{ $words }»)</i>
label-action_for = Кто отвечает
question-action_for = <b>Кто отвечает?</b>
action-for-organisation = Организация
action-for-person = Человек
action-for-everybody = Все участники с правом голоса
action-corrected-due = Срок выполнения — { $due }
action-for-staff = Организаторы
action-for-nobody = Пока никто
label-action_organisation = Ответственный
question-action_organisation = <b>Какая организация?</b>
label-action_person = Ответственный
question-action_person = <b>Кто именно?</b>
label-action_due = Срок
question-action_due = <b>К какому сроку?</b>
    Напишите дату, месяц или квартал. Например: через 2 недели
field-action_due = <b>Срок</b>
label-action_done_on = Выполнено
question-action_done_on = <b>В какой день это выполнено?</b>
    
    Если раньше, напишите дату: например, 15 декабря.
action-today = Сегодня
action-yesterday = Вчера
action-other-day = Другой день
action-as-reported = Как в отчёте: { $day }
field-action_done_on = <b>В какой день это выполнено?</b>
label-action_result = Ожидаемый результат
question-action_result = <b>Какой нужен результат?</b>

    Например: протокол, перечень проектов.
label-action_achieved_result = Достигнутый результат
question-action_achieved_result = <b>Что получилось в итоге?</b>
    Это прочтут участники.
action-result-echo = { $title }
    <blockquote>{ $result }</blockquote>
action-was-expected = Ожидали: { $result }
action-as-expected = Как и ожидали
label-action_phase = Этап
question-action_phase = <b>К какому этапу относится пункт?</b>
phase-none = Без этапа (поручение)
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
report-title = Отчёт { $name }
report-hint = Когда закончите, нажмите «{ report-new }» и расскажите в двух словах, что сделано. Можно приложить файлы.
report-hint-public = Когда закончите, нажмите «{ report-new }» и расскажите в двух словах, что сделано. Отчёт и его файлы увидят все участники, а его начало войдёт в сообщение о выполнении.
report-is-public = Отчёт и его файлы увидят все участники.
report-new = Сообщить о выполнении
report-enter = Внести отчёт
report-file-as = Отчёт о выполнении
report-is-entered = Внесён организатором со слов организации
report-not-yours = Отчёт может изменить только его автор. Удалить его могут организаторы.
report-entry-changed = Организаторы исправили отчёт, который внесли за вашу организацию.
report-was-deleted = Организаторы удалили отчёт вашей организации.
report-saved = Отчёт записан.
report-to-confirm = Отчёт записан. Организаторы прочтут его и отметят выполнение.
form-name-report = отчёт о выполнении
form-send-report = Отправить отчёт
label-report_text = Что сделано
question-report_text = <b>Что сделано?</b>

    Назовите результат, номер и дату документа. Можно приложить файлы.
label-report_files = Файлы
question-report_files = <b>Файлы</b>

    Пришлите документы или фото, до 20 МБ каждый.
field-report_files = <b>Файлы</b> Документы или фото, до 20 МБ каждый.

## Messages

news-paragraph = <b>{ $heading }</b>
    { $lines }
news-several = Новости дорожной карты
news-reached = Выполнено: { $title }
news-due-soon = Скоро срок: { $day }
news-due-reminder = Напоминаем о сроке: { $day }
news-was-due = Срок прошёл { $day }
news-late-for-owner = <b>Уже готово?</b> Нажмите «{ report-new }». Если нужен новый срок, напишите организаторам. Другим участникам о задержке не сообщаем.
news-late-for-staff = <b>Уже готово?</b> Отметьте выполнение или измените срок. Другим участникам о задержке не сообщаем.
news-line = • { $text }. { $details }
news-details-no-owner = { $event ->
        [done] Выполнено { $day }
        [moved] Новый срок — { $day }
       *[other] Срок — { $day }
    }
news-details = { $event ->
        [assigned] Срок — { $due }
        [moved] Новый срок — { $due }
        [done] Выполнено { $due }, ответственный — { $who }
        [closed] Срок был назначен на { $due }
        [cancelled] Срок был назначен на { $due }
       *[other] Срок — { $due }, ответственный — { $who }
    }
news-moved = Новый срок — { $due } вместо { $old }
news-new-reason = Новая причина: { $reason }
news-result = Результат: { $result }
news-decided = { $words } Основание — { $citation }.
news-assembly-held = Собрание состоялось. В нём { $count ->
        [one] участвовала { $count } организация
        [few] участвовали { $count } организации
       *[other] участвовали { $count } организаций
    }.
news-next = <b>Дальше, до { $due }</b>
    { $text }
news-next-undated = <b>Дальше</b>
    { $text }
news-fact-result = Результат
news-fact-report = Из отчёта
news-fact-entered-report = Из отчёта, который внёс организатор
news-report-is-entered = отчёт внёс организатор
news-fact-new-due = Новый срок
news-fact-old-due = Прежний срок
news-fact-project = Проект
news-fact-owner = Ответственный
news-says-several = Сообщаем, что изменилось в плане кластера и какие сроки впереди.
news-says-assigned = Просим выполнить в указанный срок и сообщить о результате.
news-says-done = { $count ->
        [1] Рады сообщить, что выполнен ещё один пункт дорожной карты кластера.
       *[other] Рады сообщить, что выполнено ещё несколько пунктов дорожной карты кластера.
    }
news-says-action-done = Сообщаем, что работа выполнена.
news-says-reopened = Сообщаем, что работа ещё не закончена.
news-says-cancelled = Делать ничего не нужно, отчёта мы не ждём.
news-says-moved = { $count ->
        [1] Просим учесть новый срок.
       *[other] Просим учесть новые сроки.
    }
news-says-overdue = Отметки о выполнении пока нет. Нужен отчёт о сделанном или новый срок, который назначают организаторы. Другим участникам о задержке не сообщаем.
news-says-soon = { $count ->
        [1] Сообщаем о ближайшем пункте дорожной карты кластера.
       *[other] Сообщаем о ближайших пунктах дорожной карты кластера.
    }
news-says-reminder = Срок уже близко. Если всё готово, просим сообщить о выполнении.
news-milestone-reminder = { $count ->
        [1] Напоминание о пункте дорожной карты
       *[other] Напоминание о пунктах дорожной карты
    }
news-milestone-assigned = { $count ->
        [1] Вы отвечаете за пункт дорожной карты
       *[other] Вы отвечаете за пункты дорожной карты
    }
news-milestone-corrected = { $news } (исправлено)
news-milestone-done = { $count ->
        [1] Пункт дорожной карты выполнен
       *[other] Пункты дорожной карты выполнены
    }
news-milestone-reopened = { $count ->
        [1] Пункт дорожной карты возвращён в работу
       *[other] Пункты дорожной карты возвращены в работу
    }
news-milestone-cancelled = { $count ->
        [1] Пункт дорожной карты отменён
       *[other] Пункты дорожной карты отменены
    }
news-milestone-moved = { $count ->
        [1] Срок в дорожной карте перенесён
       *[other] Сроки в дорожной карте перенесены
    }
news-milestone-overdue = { $count ->
        [1] Прошёл срок по дорожной карте
       *[other] Прошли сроки по дорожной карте
    }
news-milestone-soon = { $count ->
        [1] Приближается срок по дорожной карте
       *[other] Приближаются сроки по дорожной карте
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
news-reassigned-title = Ответственный сменился
news-reassigned = Отчёт от вас больше не нужен.
news-deleted = Поручение со сроком { $due } удалено. Выполнять его и отчитываться не нужно.
news-milestone-deleted = Пункт дорожной карты со сроком { $due } удалён. Выполнять его и отчитываться не нужно.

## The template

form-name-roadmap_template = дорожная карта по образцу
form-send-roadmap_template = Принять эти сроки
label-template_date = День собрания
question-template_date = <b>Когда было или будет общее собрание?</b>
    От этого дня отсчитаем сроки. Прошедший день пишите с годом.
field-template_date = <b>День общего собрания</b> От него отсчитаем сроки. Он может быть и в прошлом.
template-meeting-day = Собрание { $day }
template-ballot = { $day }: { $question }
label-template_ballot = Выбор формы
question-template_ballot = <b>Какое голосование завершает выбор правовой формы?</b>

    Его окончательное решение закроет этот пункт.
label-template_host = Якорная организация
question-template_host = <b>Кто отвечает за собрание, отбор проектов и учреждение?</b>
    
    Обычно якорная организация.
label-template_centre = Центр развития
question-template_centre = <b>Кто отвечает за реестр, карту кластера, программу и соглашение?</b>

    Обычно центр кластерного развития.
label-template_authority = Орган власти
question-template_authority = <b>Кто отвечает за утверждение программы и официальное оформление?</b>

    Обычно орган власти.
roadmap-template-review = Составить дорожную карту от этого дня?
roadmap-template-told = Каждый ответственный получит такое сообщение о своих пунктах.
roadmap-redate = Пересчитать сроки
roadmap-redate-review = Пересчитать сроки от этого дня?
roadmap-redate-moved = <b>{ $due }</b> вместо { $old }
roadmap-redate-same = Срок прежний: { $due }
roadmap-redate-by-hand = Срок перенесён вручную и остаётся: { $due }
roadmap-redate-reopened = отметка о выполнении снимается
roadmap-follows-meeting = Пункт дорожной карты «{ $text }» переносится на тот же день.
roadmap-has-template = Дорожная карта по образцу уже составлена. Пункты можно добавлять по одному.
roadmap-template-applied = Дорожная карта составлена. Сроки предложены по образцу: проверьте их.
roadmap-template-omitted = Подготовительные шаги, время которых уже позади, в неё не вошли. Их можно добавить с настоящими датами.
roadmap-template-done = { $count ->
        [one] { $count } пункт уже позади и отмечен как выполненный.
        [few] { $count } пункта уже позади и отмечены как выполненные.
       *[other] { $count } пунктов уже позади и отмечены как выполненные.
    } Участникам об этом писать не будем.
template-founding_decision = Принципиальное решение о создании кластера
template-initiative_group = Инициативная группа и обоснование целесообразности
template-register = Анкетирование и реестр потенциальных участников
template-assembly = Общее собрание потенциальных участников
template-legal_form = Голосование об организационно-правовой форме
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
template-result-legal_form = Сравнительная справка о формах; итоги голосования
template-result-cluster_map = Матрица кооперационных связей; функциональная карта кластера
template-result-project_selection = Перечень приоритетных проектов; паспорта проектов
template-result-draft_programme = Проект программы развития
template-result-charter = Проект устава; проект решения об учреждении; согласия собственников учреждений-учредителей
template-result-agreement = Подписанное соглашение; список подписантов
template-result-founding_meeting = Решение (протокол) об учреждении; утверждённый устав; решение об избрании органов
template-result-registration = Лист записи ЕГРЮЛ; свидетельство о постановке на учёт
template-result-programme = Утверждённая программа развития; протокол собрания участников кластера; положение о совете кластера
template-result-official_status = Заявление и комплект документов; уведомление о включении в реестр
