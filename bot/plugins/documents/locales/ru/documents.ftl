# Documents, their versions and adoption.

command-documents = стратегия, устав и их обсуждение
command-page-documents = Документы
search-words-menu-documents = библиотека файлы кластера
documents-none = Устава, стратегии и соглашений пока нет
documents-about = Такие документы со всеми редакциями добавляют организаторы. Протоколы собраний — под кнопкой «Протоколы».
documents-search = Название документа
record-name-document = Документ
    .email-kind = Документы
    .email-open = Открыть документ
    .record-delete-sure = Удалить документ?
search-kind-document = Документы
document-new = Добавить документ
form-name-document = новый документ
form-send-document = Добавить
document-review = Добавить документ?
document-tells-drafter = Сообщение получит только разработчик.
document-tells-nobody = Пока ничего никому не разошлём.
question-document_title = <b>Как называется документ?</b>
label-document_title = Название
question-document_file = <b>Пришлите файл</b>

    Он останется черновиком, пока вы его не разошлёте.
field-document_file = <b>Файл</b> Он останется черновиком, пока вы его не разошлёте.
label-document_file = Файл
question-document_drafter = <b>Разработчик</b>

    Эта организация загружает редакции и отвечает на замечания. Если не выбрана, это делают организаторы.
label-document_drafter = Разработчик
document-drafted-by = Готовит { $name }
document-drafted-by-staff = Готовят организаторы
document-sent-by-staff = Разослали организаторы кластера
document-no-file = Файла пока нет
document-versions = Редакции
document-no-versions = Редакций пока нет. Первую загрузит разработчик или организаторы.
document-you-draft-title = Вы готовите документ «{ $title }»
document-you-draft = Организаторы указали вашу организацию ({ $name }) разработчиком этого документа. Вы можете загружать его редакции и отвечать на замечания.
document-cancelled = Отозвано
document-missing = Такого документа нет, или он вам недоступен.
document-not-yours = Это могут сделать разработчик документа и организаторы.

record-name-document_version = Редакция
    .email-kind = Документы
    .email-open = Открыть документ
    .record-delete-sure = Удалить редакцию?
version-number = Редакция { $edition }
version-dated = Редакция { $edition } от { $day }
version-title = { $title }, редакция { $edition }
version-status-draft = Черновик
version-status-published = Опубликовано
version-status-in_review = На обсуждении
version-status-on_ballot = На голосовании
version-status-in_force = Действует
version-status-superseded = Не действует
version-status-cancelled = Отозвано
version-next-steps = Что сделать с редакцией { $edition }?
version-is-adopted = Утверждена голосованием
version-new = Загрузить редакцию
form-name-document_version = новая редакция документа
form-send-document_version = Сохранить
question-version_file = <b>Пришлите файл новой редакции</b>
field-version_file = <b>Файл</b>
label-version_file = Файл
question-version_note = <b>Что изменилось?</b>

    Пояснение увидят вместе с файлом.
label-version_note = Пояснение
question-version_send = <b>Разослать всем участникам</b>
label-version_send = Разослать всем
version-preview-draft = Сохранить редакцию документа «{ $title }» как черновик?
version-preview-sending = Разослать редакцию?
version-audience = Участникам:
version-with-file = Вместе с сообщением придёт файл «{ $name }».
version-tells-staff = Сообщение получат только организаторы.
version-publish = Опубликовать
version-publish-yes = Да, разослать
version-uploaded = Загружена { $day }
version-was-uploaded = Новый черновик от разработчика
version-check = Проверить черновик
version-is-draft = Черновик видят только разработчик и организаторы.
version-not-yours = Черновик могут изменить разработчик и организаторы, а разосланную редакцию — только организаторы.

version-to-ballot = Вынести на голосование
version-ballot = К голосованию
ballot-subject-document = Открыть документ
version-ballot-question = Утвердить документ «{ $title }» в редакции { $edition }
version-ballot-with-file = { $question } (файл «{ $name }»)
version-shown-at-opening = Этот текст пока черновик. Он будет опубликован, когда начнётся голосование.
version-is-decided = Эта или более поздняя редакция уже утверждена. Чтобы вернуться к этому тексту, загрузите его как новую редакцию.
version-is-on-ballot = Дождитесь итога голосования: { $title }.
version-ballot-outdated = Название или файл документа изменились, и вопрос устарел. Откройте документ и снова нажмите «Вынести на голосование».
version-not-seen = Участники не видели эту редакцию. Она откроется им с началом голосования.
version-has-unanswered = { $count ->
        [one] { $count } замечание осталось
        [few] { $count } замечания остались
       *[other] { $count } замечаний остались
    } без ответа.
version-will-close-review = С началом голосования приём замечаний закончится.
version-will-replace = После утверждения утратит силу действующая редакция { $edition }.

# Reviews, comments and the table of comments.

record-name-review = Обсуждение документа
    .record-changed-kind = { $field ->
            [review_due] Новый срок
           *[other] Уточнение
        }
    .email-kind = Обсуждение документа
    .email-open = Открыть обсуждение
    .email-reminder = Напоминаем, что мы ждём замечаний вашей организации к документу. Если их нет, просим сообщить и об этом.
    .inbox-subject = { $title }
    .record-delete-sure = Удалить обсуждение?
    .response-task-due = Дать замечания { $deadline }
    .response-task-button = Прочитать
review-title = Обсуждение: { $title }
review-status-open = Идёт обсуждение
review-status-closed = Приём замечаний завершён
review-of-version = Идёт обсуждение редакции { $edition }
review-of-version-over = Обсуждение редакции { $edition } завершено
review-until = Замечаний ждут { $until }.
review-stays-open = Замечания принимаются и после срока, пока вы не завершите приём
review-new = Разослать на обсуждение
review-show = К замечаниям
review-comments = Замечания
review-all-comments = Все замечания
form-name-review = обсуждение документа
form-send-review = Разослать
form-name-document_review = обсуждение документа
form-send-document_review = Разослать
review-adds-version = Файл станет новой редакцией документа «{ $title }».
question-review_due = <b>По какой день ждать замечаний?</b>

    Напишите дату или, например, «через 2 недели».
field-review_due = <b>По какой день ждать замечаний?</b>
label-review_due = Срок
question-review_note = <b>Сопроводительный текст</b>

    Например, на что обратить внимание.
label-review_note = Пояснение
review-preview = Разослать на обсуждение?
review-due-usual = Обычный срок
review-will-close-earlier = Обсуждение прежней редакции будет завершено.
review-too-long = Срок должен быть в пределах полугода. Укажите день не позднее { $latest }.
review-exists = Эту редакцию уже разослали на обсуждение. Чтобы продлить его, откройте обсуждение и измените срок.
review-nobody-to-ask = Разослать документ некому: в кластере нет других участников.
review-due = Просим ответить по { $due } включительно
review-question = Есть ли у вас замечания?
review-request = Пришлите их текстом или файлом. Можно править прямо в Word.
review-progress = Ответили
review-agreeing = У { $count } { $count ->
        [one] организации
       *[other] организаций
    } замечаний нет.
review-counts = { $total ->
        [0] Замечаний пока нет.
       *[other] { $total ->
            [one] Поступило { $total } замечание
            [few] Поступили { $total } замечания
           *[other] Поступило { $total } замечаний
        }{ $unanswered ->
            [0] , без ответа не осталось ни одного.
            [one] , { $unanswered } ждёт ответа.
           *[other] , { $unanswered } ждут ответа.
        }
    }
review-no-comments = Замечаний нет
review-noted = Замечаний нет: { $name }
review-undo = Отменить
review-has-comments = У этой организации ({ $name }) уже есть замечания. Если они не нужны, удалите их.
review-answer = Ответить на замечания
review-answer-task = Замечания к документу ждут ответа
review-answer-task-count = { $count } { $count ->
        [one] замечание ждёт
        [few] замечания ждут
       *[other] замечаний ждут
    } ответа
review-answer-task-button = Ответить
review-deadline-passed = Срок обсуждения прошёл: { $title }. Вашего ответа { $count ->
        [one] ждёт { $count } замечание
        [few] ждут { $count } замечания
       *[other] ждут { $count } замечаний
    }.
review-close = Завершить приём
review-closed = Готово. Чтобы возобновить приём замечаний, измените срок.
review-is-closed = Приём замечаний завершён. Если они у вас есть, напишите организаторам.
review-table = Скачать сводку
review-table-title = Сводка замечаний и предложений
review-table-file = Сводка замечаний к редакции { $edition }.docx
review-table-dates = Срок представления замечаний: { $due }. Сводка составлена { $today }.
review-table-empty = Замечаний не поступило.
review-table-attached = Файл: { $name }
review-table-no-comments = Замечаний не имеют ({ $count }):
review-table-entered = Из них ответ внесён организаторами ({ $count }):
review-table-silent = Не ответили ({ $count }):

record-name-comment = Замечание
    .record-delete-sure = Удалить замечание?
comment-title = Замечание { $name }
comment-new = Дать замечания
form-name-comment = замечание к документу
form-send-comment = Отправить
question-comment_text = <b>Какое у вас замечание?</b>

    Напишите его или пришлите файл.
field-comment_text = <b>Замечание</b> Можно только приложить файл.
label-comment_text = Текст
question-comment_files = <b>Файлы</b>

    Любого формата. Разработчик получит их без изменений.
label-comment_files = Файлы
comment-preview = <b>Отправить замечание от организации { $name }?</b>
    { $title }. Текст и файлы увидят все участники.
comment-sent = Замечание записано.
comment-is-empty = Напишите замечание или приложите файл.
comment-too-many = От одной организации принимается не больше { $limit } замечаний. Чтобы добавить новые, удалите лишние.
comment-not-yours = Своё замечание можно изменить, пока на него не ответили и идёт обсуждение, а чужое нельзя. Удалить любое могут организаторы.
comment-organisation = Организация
comment-wording = Замечание, предложение
comment-answer = Заключение разработчика
comment-text-file = Замечания изложены в приложенном файле.
comment-is-entered = Внесено организаторами.
comment-entered-for = { $name } (внесено организаторами)
comment-entry-changed = Организаторы исправили замечание, которое внесли за вашу организацию.
comment-was-deleted = Организаторы удалили замечание вашей организации: { $title }.
comment-was-answered = Разработчик ответил на ваши замечания: { $title }.
comment-conclusion-none = Ответа пока нет
comment-conclusion-accepted = Принято
comment-conclusion-noted = Принято к сведению
comment-conclusion-partly = Принято частично
comment-conclusion-rejected = Отклонено
comment-explained = { $conclusion }. { $explanation }
form-name-comment_answer = ответ на замечание
question-comment_explanation = <b>Поясните, что не принято и почему</b>

    Ответ войдёт в сводку.
comment-answer-saved = Ответ «{ $conclusion }» записан. { $count ->
        [0] Вы ответили на все замечания.
        [one] Осталось { $count } замечание.
        [few] Осталось { $count } замечания.
       *[other] Осталось { $count } замечаний.
    }
comment-answered-meanwhile = На это замечание уже ответили. Проверьте ответ и, если нужно, выберите другой.

failed-job-tell-review-deadline = Сообщить разработчику документа о конце обсуждения

email-kind-draft = Новый черновик
email-drafter = Разработчик
email-until-inclusive = по { $day } включительно
email-review-opening = Просим ознакомиться с документом и прислать замечания.
email-document = Направляем вам документ для ознакомления.
email-draft = Разработчик прислал новый черновик документа. Просим ознакомиться с ним.
email-review-is-over = Направляем вам документ, который выносился на обсуждение. Замечания больше не принимаются.
