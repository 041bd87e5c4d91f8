# Cooperation: links, connectedness, needs and joint projects.

menu-cooperation = Кооперация
search-words-menu-cooperation = связи
command-cooperation = связи, потребности и совместные проекты
command-page-cooperation = Кооперация
cooperation-links-caption = Кто с кем работает
cooperation-links = { $count ->
        [0] Подтверждённых связей пока нет
        [one] { $count } подтверждённая связь
        [few] { $count } подтверждённые связи
       *[other] { $count } подтверждённых связей
    }

## Links

record-name-link = Связь участников
    .email-kind = Связь участников
    .email-open = Посмотреть связь
    .email-reminder = Напоминаем, что сведения об этой связи ждут вашего подтверждения.
    .record-delete-sure = Удалить связь?
form-name-link = связь с участником
form-send-link = Указать связь
link-review = Указать связь?
link-review-audience = Сообщение сразу получат обе стороны.
link-new = Указать связь
link-new-another = Указать ещё одну
label-link_supplier = Поставщик
question-link_supplier = <b>Кто поставляет продукцию или оказывает услуги?</b>
label-link_customer = Получатель
question-link_customer = <b>Кто их получает?</b>
label-link_subject = Предмет
question-link_subject = <b>Что именно?</b>

    Коротко, например «стерильная упаковка». Цены и объёмы не нужны: этот текст увидят все участники.
label-link_kind = Вид связи
question-link_kind = <b>Какого вида эта связь?</b>
link-kind-supply = Поставка
link-kind-service = Услуга
link-kind-rnd = НИОКР
link-kind-clinical = Клинические испытания
link-kind-training = Подготовка кадров
link-kind-sales = Сбыт
link-kind-infrastructure = Инфраструктура
link-kind-finance = Финансирование
label-link_status = Состояние
question-link_status = <b>Связь уже действует или только планируется?</b>
link-status-active = действует
link-status-planned = планируется
link-status-proposed = ждёт подтверждения
link-status-disputed = не подтверждена
link-status-ended = прекращена
link-stated-active = Заявлена как действующая
link-stated-planned = Заявлена как планируемая
label-link_has_contract = Подписанный договор
question-link_has_contract = <b>Есть ли подписанный договор?</b>

    Ответ увидят обе стороны и организаторы. Он войдёт в досье для органов власти.
link-has-contract-yes = Есть
link-has-contract-no = Нет
link-has-contract-unstated = Не указано
label-link_contract = Договор
question-link_contract = <b>Номер и дата договора</b>

    Их увидят обе стороны и организаторы. Они будут напечатаны в досье кластера, которое направляют в органы власти. Другим участникам мы их не показываем.
link-contract-offer = Перед отправкой можно добавить номер и дату договора.
link-contract-printed = { $contract } (подписанный договор печатается в досье для органов власти)
link-same-sides = Поставщик и получатель совпадают. Выберите другого получателя.
link-not-a-side = Одной из сторон должна быть организация, которую вы представляете. Исправьте поставщика или получателя.
link-exists = Такая связь уже указана.
link-not-yours = Эта связь доступна только её сторонам и организаторам.

link-title = { $supplier } → { $customer }: { $subject }
link-arrow = { $supplier } → { $customer }
link-sides = Поставляет { $supplier }, получает { $customer }
link-question = Эти сведения верны?
link-already-counts = Связь уже учитывается
link-may-dispute = Подтверждать её не нужно. Сообщите, только если сведения неверны.
link-may-still-dispute = Если сведения неверны, об этом может сообщить любая из сторон.
link-confirmation = Подтверждение
link-entered = внесено организаторами
link-answer-proposed = ждём ответа ({ $name })
link-answer-confirmed = { $name } подтверждает
link-answer-both = обе стороны подтверждают
link-answer-disputed = { $name } считает сведения неверными
link-answer-entered = { $answer } (внесено организаторами)
link-answer-outdated = сведения изменены после подтверждения ({ $name })
link-confirmation-entered = подтверждение внесено организаторами
link-changed-since = изменено после подтверждения
links-all-agreed = Все связи подтверждены участниками.
links-by-basis = Связей, подтверждённых участниками, — { $agreed }{ $entered ->
        [0] {""}
       *[other] ; внесённых организаторами — { $entered }
    }{ $changed ->
        [0] {""}
       *[other] ; изменённых после подтверждения — { $changed }
    }.
link-edit-asks-again = ⚠️ После этой правки связь не будет учитываться, пока её не подтвердит { $name }. Запрос уйдёт сразу.
link-edit-becomes-entry = ⚠️ Подтверждение будет снято. Связь будет учитываться как внесённая организаторами.
link-confirm = Подтверждаю
link-dispute = Это неверно
link-disputed = Связь не учитывается. Если ошибка только в деталях, исправьте их: связь подтвердит другая сторона.
link-answered-itself = Организация уже ответила сама. Изменить ответ может только её представитель.
link-notice-proposed = Связь ждёт подтверждения
link-notice-changed = Связь изменена и снова ждёт подтверждения
link-notice-confirmed = Связь подтверждена
link-notice-disputed = Связь не подтвердили
link-notice-entered = Организаторы указали вашу связь
link-notice-ended = Связь прекращена
link-notice-subject = { $news }: { $subject }
link-details = Договор и подробности
link-correct = Исправить сведения
link-notice-ended-advice = Отвечать не нужно. Если это ошибка, укажите связь заново в разделе «Кооперация».
link-will-be-public = После подтверждения связь увидят все участники.
link-cancel = Прекратить связь
link-cancelling = Прекращение связи
question-link_reason = <b>Почему связь прекращается?</b>

    Причину увидят другая сторона и организаторы.
link-cancel-sure = Прекратить связь «{ $title }»?
link-cancel-yes = Да, прекратить
link-cancelled = Связь прекращена и больше не учитывается.
link-cancelled-by = Прекращена { $at }, { $name }
link-is-ended = Эта связь прекращена. Если она возобновилась, укажите её заново в разделе «Кооперация».

links-own = Наши связи
links-of = Связи: { $organisation }
links-none = Связей пока нет
links-how = Связь — это поставка, услуга или общая работа двух участников. Одна сторона указывает её, другая подтверждает.
links-customers = Получатели
links-suppliers = Поставщики
links-on-map = На карте
links-open-card = Карточка организации
table-links = Связи (конфиденциально)
links-export-share = Доля всей продукции поставщика в кластере, %

## A pasted table of links

links-paste = Вставить таблицу связей
form-name-link_table = таблица связей
form-send-link_table = Добавить и сообщить
label-link_table = Таблица
question-link_table = <b>Кто кому что поставляет?</b>

    Вставьте таблицу из Word или Excel или напишите по одной связи в строке: поставщик — получатель — предмет. Названия нужны как в списке участников, можно без «ООО» и кавычек.

    Например: Альфа — Бета — стерильная упаковка.
links-too-many = За один раз можно вставить не больше { $limit } строк. Разделите таблицу на части.
links-pasted-review = Добавить { $count } { $count ->
        [one] связь
        [few] связи
       *[many] связей
    }?
links-pasted-none-new = В этой таблице нет новых связей
links-pasted-known = <b>Уже указаны и повторно не добавятся:</b>
    { $titles }
links-pasted-left-out = <b>Не вошло:</b>
    { $lines }
    Чтобы добавить и это, исправьте таблицу. В строке нужны точные названия двух разных участников и короткий предмет: поставщик — получатель — предмет.
links-pasted-audience = Сторонам, по сообщению о каждой связи:
links-pasted-effect = { $audience }
    Связи увидят все участники, поэтому цен и объёмов в них быть не должно.
links-pasted = { $count ->
        [one] Добавлена { $count } связь.
        [few] Добавлены { $count } связи.
       *[other] Добавлено { $count } связей.
    }

## Connectedness

connectedness-title = Карта кластера
search-words-connectedness-title = связанность схема
connectedness-none = Подтверждённых связей пока нет
connectedness-all-links = Всего связей
connectedness-largest = Крупнейшая группа
connectedness-active = { $count ->
        [0] Ни одна пока не действует
        [one] Действует { $count }
       *[other] Действуют { $count }
    }
connectedness-pairs = Связанных пар
connectedness-density = Плотность связей
connectedness-percent = { $whole },{ $tenths } %
connectedness-of-pairs = от всех возможных пар
connectedness-method = Как посчитано
connectedness-industrial = Промышленных участников
connectedness-industrial-value = { $count }{ $unknown ->
        [0] {""}
       *[other] ; не учтены участники без роли в кластере: { $unknown }
    }
connectedness-shares = Доля их продукции в кластере
connectedness-shares-value = от { $benchmark } % — у { $reached }, ниже — у { $below }, не указана — у { $unknown }
connectedness-basis = Пары, группа и плотность посчитаны по действующим связям участников с правом голоса.
connectedness-unlinked = Без действующих связей · { $count }
connectedness-linked = Участники со связями · { $count }
connectedness-supplies = Кто что поставляет
connectedness-unconfirmed = Не подтверждены
connectedness-given = { $count ->
        [one] { $count } связь с получателями
        [few] { $count } связи с получателями
       *[other] { $count } связей с получателями
    }
connectedness-received = { $count ->
        [one] { $count } связь с поставщиками
        [few] { $count } связи с поставщиками
       *[other] { $count } связей с поставщиками
    }
connectedness-planned = { $count ->
        [one] { $count } связь планируется
        [few] { $count } связи планируются
       *[other] { $count } связей планируется
    }
connectedness-matrix = Скачать матрицу
connectedness-matrix-title = Матрица связанности
connectedness-matrix-corner = Строки — поставщики, столбцы — получатели.
    В ячейках — число действующих связей,
    в скобках — планируемых.
connectedness-matrix-subtitle = { $subtitle } · { $basis }
connectedness-matrix-count = Действующих связей (планируемых)
link-survey = Запросить связи у всех
link-survey-text = Указать связи с участниками кластера: кому вы поставляете и от кого получаете
link-survey-result = Связи указаны, доля продукции внесена в карточку организации. Если новых связей нет, достаточно сообщить о выполнении.

## Needs

needs = Потребности
needs-hint = Что ищут участники и проекты. Партнёров мы подбираем по словам в их предложениях.
needs-none = Пока никто ничего не ищет
needs-how = Впишите потребности в карточку организации или проекта, и мы подберём возможных партнёров.
needs-edit = Изменить наши
needs-edit-of = Изменить: { $name }
need-of = Ищет { $name }
need-of-project = Ищет { $name } для проекта «{ $project }»
need-partner = Может помочь { $name }, { $contact }

## Joint projects

projects = Совместные проекты
projects-none = Совместных проектов пока нет
projects-how = Чтобы предложить проект, достаточно названия и цели.
projects-search = Проект или организация
project-led-by = Ведёт { $name }
project-leads = Ведёт проект
project-joins = Участвует
project-size = { $count ->
        [one] { $count } организация
        [few] { $count } организации
       *[other] { $count } организаций
    }
project-terms = Бюджет и сроки
project-place = приоритет { $place }
project-new = Предложить проект
record-name-project = Совместный проект
    .record-changed-kind = { $field ->
            [project_lead] Новый ответственный
           *[other] Уточнение
        }
    .email-kind = Совместный проект
    .email-open = Открыть проект
    .record-delete-sure = Удалить проект?
search-kind-project = Проекты
form-name-project = новый проект
form-send-project = Создать проект
project-review = Создать проект?
project-review-audience = Участникам проекта:
project-review-staff = Организаторы тоже узнают о проекте.
label-project_title = Название
question-project_title = <b>Как называется проект?</b>

    Например: Портативный рентген-детектор.
label-project_goal = Цель
question-project_goal = <b>Какая у проекта цель?</b>

    Например: заместить импортные комплектующие.
label-project_lead = Ведущая организация
question-project_lead = <b>Какая организация ведёт проект?</b>
label-project_participants = Участники
question-project_participants = <b>Кто ещё участвует?</b>

    Каждая организация получит одно сообщение и сможет выйти из проекта.
label-project_roles = Кто что делает
question-project_roles = <b>Кто что делает в проекте?</b>

    По одной строке на участника.
label-project_stage = Стадия
question-project_stage = <b>На какой стадии проект?</b>
project-stage-idea = Идея
project-stage-development = Разработка
project-stage-pilot = Опытный образец
project-stage-production = Серийный выпуск
project-stage-closed = Завершён
label-project_budget = Бюджет
question-project_budget = <b>Какой у проекта бюджет?</b>

    Например: 86 млн руб.
label-project_start = Начало
question-project_start = <b>Дата начала</b>

    Например: 01.09.2026.
field-project_start = <b>Дата начала</b>
label-project_until = Окончание
question-project_until = <b>Дата окончания</b>

    Например: 31.12.2028.
field-project_until = <b>Дата окончания</b>
label-project_result = Ожидаемый результат
question-project_result = <b>Ожидаемый результат</b>

    Например: серия 2000 изделий в год.
label-project_needs = Потребности
question-project_needs = <b>Каких партнёров ищет проект, чего ему не хватает?</b>

    Например: площадка клинических испытаний. Если потребностей несколько, пишите каждую с новой строки.
label-project_priority = Приоритет
question-project_priority = <b>Приоритет проекта</b>

    Число; 1 — самый важный.
project-priority-shape = Нужно целое число от 1 до 999, например 2.
project-ends-too-early = Окончание ({ $end }) раньше начала ({ $start }). Исправьте одну из дат.
project-not-yours = Проект изменяют его ведущая организация и организаторы.

project-notice = Ваша организация — участник проекта «{ $title }»
project-notice-news = Ваша организация — участник проекта
project-new-news = Новый совместный проект
project-partners = Партнёрам
project-seeks = Кого ищем
project-seeks-unstated = Пока не указано
project-join = Как присоединиться
project-join-by-lead = Напишите ведущей организации, { $name }: { $contact }
project-join-by-staff = Напишите организаторам: у ведущей организации не указан контакт для партнёров.
project-about = Участники и план
project-notice-body = Отвечать не нужно. Если это ошибка, участник может открыть проект и выйти из него.
project-recalled = Ваша организация больше не значится участником этого проекта. Все проекты есть в разделе «Кооперация».
project-leave = Выйти из проекта
project-leave-sure = Выйти из проекта?
project-leave-effect = Ведущая организация получит сообщение. Вернуть вас в проект сможет она или организаторы.
project-left-notice = { $name } больше не участвует в проекте «{ $title }».
project-lead-left = Ведущая организация выбыла из кластера ({ $name }). Выберите другую или завершите проект
project-closing-cancels = ⚠️ <b>С завершением проекта будут отменены невыполненные пункты его плана:</b>
    { $milestones }
project-milestone-line = • { $text }
project-closed-reason = Проект завершён
project-is-closed = Проект завершён. Чтобы добавить пункт, сначала измените его стадию.
project-milestone = Мероприятие
project-plan = Мероприятия
project-roadmap = План проекта
project-no-milestones = Пунктов пока нет. Их вносят организаторы, а сроки попадают на дорожную карту.
project-add-milestone = Добавить пункт
project-download-passport = Скачать паспорт
project-passport = Паспорт проекта
project-passport-title = Паспорт проекта: { $title }
project-passport-note = Сведения приведены по состоянию на { $day }. Их, как и состав участников, указали ведущая организация или организаторы.

front-in-progress = В работе
front-projects-unit = { $count ->
        [one] проект
        [few] проекта
       *[other] проектов
    }
front-projects = Совместные проекты
front-projects-text = Сможете войти в проект кластера или предложить свой.

email-customer = Получает
email-supplier = Поставляет
email-project-new = Сообщаем, что в кластере предложен новый совместный проект.
email-title-project-new = Новый совместный проект: { $title }
email-title-project-left = Изменение состава проекта: { $title }
email-link = { $state ->
        [confirmed] Сообщаем, что связь вашей организации с другим участником кластера подтверждена.
        [changed] Сведения о связи вашей организации с другим участником изменены, поэтому её нужно подтвердить заново.
        [disputed] Сообщаем, что одна из сторон считает сведения об этой связи неверными.
        [ended] Сообщаем, что связь вашей организации с другим участником кластера отмечена как прекращённая.
        [entered] Организаторы внесли на карту кластера связь вашей организации с другим участником.
       *[other] Для карты кластера указана связь вашей организации с другим участником. Просим проверить сведения о ней.
    }
email-project = Сообщаем, что ваша организация указана участником совместного проекта.
doc-column-who = Ответственный
doc-column-due = Срок
action-open-project = Открыть проект
action-on-paper = { $stage ->
        [done] выполнено
        [reported] представлен отчёт
        [overdue] срок прошёл
       *[planned] запланировано
    }
form-name-project_milestone = пункт плана проекта
form-send-project_milestone = Добавить пункт

paper-annex-subtitle = { $cluster } · по состоянию на { $day }
merge-moves-cooperation = Связи и проекты тоже перейдут.
merge-ends-links = ⚠️ <b>Прекратятся связи:</b>
    { $lines }
merge-link = { $title } ({ $terms })
merge-link-between = • { $link }. Её стороны станут одной организацией.
merge-link-doubled = • { $link }. Вместо неё останется { $kept }.
