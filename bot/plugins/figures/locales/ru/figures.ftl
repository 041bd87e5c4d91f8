# Requests for figures. No text here may get a value of a cell as its variable.

record-name-figure_request = Запрос сведений
    .record-changed-kind = { $field ->
            [figure_until] Новый срок
           *[other] Уточнение
        }
    .email-open = Открыть запрос
    .email-reminder = Напоминаем, что мы ждём от вашей организации сведения для реестра кластера.
    .record-delete-sure = Удалить запрос сведений?
    .response-task-due = Заполнить { $deadline }
figures-title = Сведения: { $names }
figures-title-for-year = Сведения за { $year } год: { $names }
figures-names = { $names }{ $more ->
        [0] {""}
       *[other] {" "}и ещё { $more }
    }
figures-promise-none = В отчётах кластера не печатается.
figures-promise-total = В отчётах кластера — только в общем итоге.
figures-promise-by-organisation = В отчётах кластера — с названием вашей организации.
figures-promised-by-organisation = В отчётах кластера — с названием организации.
figures-label-with-year = { $name } за { $year } год
figures-label-with-unit = { $label }, { $unit }

## Asking

figures-ask = Запросить сведения
form-name-figure_request = запрос сведений
form-send-figure_request = Отправить запрос
label-figure_columns = Столбцы
question-figure_columns = <b>Какие столбцы заполнить?</b>

    Представители увидят в них значения своей организации, в том числе внесённые вами.
label-figure_year = Год
question-figure_year = <b>За какой год?</b>

    Для столбцов, которые ведутся по годам.
figures-year-invalid = Напишите один год четырьмя цифрами, например: { $example }.
label-figure_audience = Кого спросить
question-figure_audience = <b>Кого спросить?</b>

    Наблюдателей можно выбрать по названию.
figure-audience-everybody = Всех с правом голоса
figure-audience-ticked = Выбранные организации
label-figure_organisations = Организации
question-figure_organisations = <b>Какие организации спросить?</b>

    Каждая увидит только свои значения. Кто уже ответил, останется в запросе.
label-figure_until = Срок
question-figure_until = <b>До какого срока ждать ответов?</b>

    Напишите дату или, например, «через 2 недели». Ответить можно будет и позже.
field-figure_until = <b>До какого срока ждать ответов?</b> Ответить можно будет и позже.
label-figure_text = Сопроводительный текст
question-figure_text = <b>Зачем нужны сведения?</b>

    С этого текста начнётся сообщение.
figures-preview = Отправить запрос?
figures-audience = Просим ответить:
figures-warning = Представители увидят значения своей организации в этих столбцах, в том числе внесённые вами{ $count ->
        [0] .
        [one] : сейчас там { $count } значение.
        [few] : сейчас там { $count } значения.
       *[many] : сейчас там { $count } значений.
    }
figures-already-asked = Эти сведения уже собирает другой запрос — «{ $title }».
figures-nobody-to-ask = Запрос некому отправить: нет участников с правом голоса. Выберите организации по названию.
figures-needs-column = Сначала добавьте столбец
figures-needs-column-hint = Ответы попадают в ваши столбцы реестра, например «Выручка» или «Численность». Добавьте столбец, а затем запросите сведения.

## The notice and the card

figures-email-subject = { $title } (до { $day })
figures-default-text = Просим сообщить сведения о вашей организации для реестра кластера. То, чего вы не знаете, можно пропустить.
figures-asked = Что нужно сообщить
figures-confidential = В реестре ответ видят только организаторы и представители вашей организации. Его можно исправить.
figures-promised = Что обещано участникам
figures-who-sees = Кто увидит ответ
figures-state-running = Идёт сбор
figures-state-after-deadline = Срок прошёл, ответы принимаются
figures-state-past = Завершён
figures-state-cancelled = Отозван
figures-why-cancelled = Почему запрос отозван
figures-no-columns-left = Эти сведения больше не нужны: столбцы удалены из реестра.
figures-not-asked = Этот запрос сведений отозван или не относится к вашей организации.
figures-for-representatives = На запрос отвечают представители вашей организации
figures-needs-code = Ответить и увидеть ответ можно после входа
figures-needs-code-hint = Сведения конфиденциальны: по пересланному письму их не видно.
figures-awaited = Ждём ответа вашей организации
figures-awaited-hint = То, чего вы не знаете, можно пропустить.
figures-check-hint = Ниже — то, что сейчас записано в реестре. Подтвердите или исправьте.
figures-received = Ответ получен
figures-entered-for-you = Ответ внесли организаторы
figures-answer = Ответить
figures-correct = Исправить ответ
figures-button-for = { $action }: { $name }
figures-answers = Ответы
figures-entered = внесено организаторами
figures-no-answers = Ответов пока нет
figures-no-answers-hint = Они появятся здесь и в реестре. Напоминания уйдут сами.
figures-asked-again = Всех спросили заново
figures-asked-again-hint = В запрос добавлен столбец. Прежние ответы остались в реестре.

## Answering

form-name-figure_answer = ответ на запрос сведений
form-send-figure_answer = Отправить
figures-form-own = Ответ от имени организации: { $name }.
figures-form-entered = Вы вносите ответ за организацию: { $name }. Ей придёт уведомление, без самих сведений.
figures-form-deadline = Ответы собираем { $until }.
figures-form-late = Срок прошёл, но ответить ещё можно.
figures-question = <b>{ $label }</b>
    { $kind ->
        [number] Напишите число.{" "}
        [text] Ответьте одной строкой.{" "}
       *[yes_no] {""}
    }{ $promise }
figures-one-at-a-time = Напишите пока только одно это число. Об остальном спросим следом.
figures-far-off = Ответ пока не отправлен. Проверьте число и единицу измерения: «{ $figures }» отличается от обычных значений в сотни раз или больше. Если всё верно, отправьте ответ ещё раз.
figures-staff-values = То, что внесли организаторы, а вы не изменили, остаётся их данными и может быть напечатано.
label-figure_in_total = Можно печатать итог
question-figure_in_total = <b>Можно печатать итог</b>

    Для чисел, которые сейчас не печатаются. Если отключить, итог столбца с этими ответами не попадёт ни в один документ.
figures-zero-or-unknown = Если этого нет, напишите 0. Если не знаете, поставьте прочерк.
figures-thanks = Спасибо, сведения сохранены.
figures-enter = Внести ответ
figures-correct-entry = Исправить ответ
figures-entry-saved = Ответ внесён: { $name }.
figures-entry-empty = Внесите хотя бы одно значение: без него ответ не засчитывается.
figures-entry-undone = Внесённый ответ отменён: { $name }.
figures-answer-changed = Ответ организации тем временем изменился, поэтому ничего не внесено. Чтобы исправить его, закройте эту форму и начните заново.

## Lists

figures-list = Запросы сведений
figures-turnout = { $count ->
        [0] ответов нет
        [one] ответила { $count } из { $total }
       *[other] ответили { $count } из { $total }
    }
figures-none = Запросов пока не было
figures-none-hint = Здесь будут запросы, по которым организации сами заполняют столбцы реестра.
figures-on-card = Сведения для реестра
figures-on-card-hint = В реестре их видят только организаторы и представители вашей организации. Печатаются ли они в отчётах, сказано в запросе.
figures-change = Изменить сведения

failed-job-send-figure-request = Отправить новым участникам запрос сведений

inbox-not-figures = <b>Сведения из сообщения сами в реестр не попадут.</b> Чтобы сообщить их, нажмите «Ответить».
inbox-words-withheld = В сообщении могут быть сведения организации. Они конфиденциальны, поэтому по почте мы его не пересылаем: прочитайте его после входа.
