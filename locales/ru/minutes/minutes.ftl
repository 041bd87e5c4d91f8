# Issuing, signing and reading minutes. They serve absentee votes too, so they avoid «собрание».

minutes-all = Протоколы
search-words-minutes-all = последний прошлый
minutes-none = Протоколов пока нет
minutes-none-hint = Они появятся здесь после первого собрания или заочного голосования.
minutes-search = Название или номер
minutes-title = Протокол № { $number } от { $day }{ $edition ->
        [1] {""}
       *[other] , редакция { $edition }
    }
minutes-number = Протокол № { $number }{ $edition ->
        [1] {""}
       *[other] , редакция { $edition }
    }
minutes-took-part = { $count ->
        [one] Участвовала
       *[other] Участвовали
    } { $count } из { $of } { $of ->
        [one] организации
       *[other] организаций
    }
minutes-draft = Проект протокола
minutes-draft-opening = Вводная часть
minutes-draft-edit = Изменить сведения
minutes-draft-present = Участники и кворум
minutes-draft-no-items = Вопросов пока нет.
minutes-draft-no-place = Не указано
minutes-draft-asked-at-issue = Укажете при оформлении протокола
minutes-draft-secretary-issues = Тот, кто оформит протокол
minutes-draft-hint = Напишите под каждым вопросом, что слушали и что решили, например: «Решили: утвердить план (8 за, 1 воздержался)». Кнопка «Записать» сохранит записи сразу по всем вопросам.
minutes-draft-labelled = <b>{ $label }</b>{ $text }
minutes-not-issued = Протокол ещё не оформлен
minutes-resolutions = Решили
minutes-no-resolutions = Решений в этом протоколе нет. Повестка и выступления — в его файле.
minutes-are-advisory = { $count ->
        [1] Это решение — рекомендация: участников оно не обязывает.
       *[other] Эти решения — рекомендации: участников они не обязывают.
    }
minutes-clause = <b>{ $clause }.</b> { $text }
minutes-clause-caption = <b>{ $clause }. { $verdict }</b>
minutes-carried = Принято: за — { $count } из { $of }
minutes-carried-unanimously = Принято единогласно
minutes-carried-secretly = Принято тайным голосованием
minutes-carried-openly = Принято открытым голосованием
minutes-carried-without-vote = Принято без голосования
minutes-elected = { $count ->
        [one] Избран
       *[other] Избраны
    } { $count } из { $of }, { $unfilled ->
        [1] одно место не занято
        [one] { $unfilled } место не занято
        [few] { $unfilled } места не заняты
       *[other] { $unfilled } мест не заняты
    }
minutes-without-quorum = Записано, но решением не стало: кворума не было
minutes-assignments = Поручили
minutes-assignment = { $assignee }, до { $due }
minutes-your-action-items = Ваши поручения по этому протоколу
minutes-other-results = Голосования без решения
minutes-dissents = { $count ->
        [1] Особое мнение
       *[other] Особые мнения
    }
minutes-dissent-by = { $name } — к вопросу «{ $question }»
minutes-dissent-entered = { $name }, записано организатором
minutes-dissent-caption = <b>Особое мнение, { $name }</b> ({ $subject })
minutes-on-clause = п. { $clause }
minutes-on-question = к вопросу «{ $question }»
minutes-status-signed = С подписью
minutes-status-unsigned = Без подписи
minutes-status-automatic = Подпись не нужна
minutes-status-replaced = Заменена
minutes-status-cancelled = Не действует
minutes-state-signed = Протокол подписан
minutes-state-scanned = Протокол подписан на бумаге
minutes-state-unsigned = Протокол ещё не подписан
minutes-state-automatic = Подпись не нужна
minutes-state-outdated = Протокол устарел
minutes-state-edited = После оформления записи изменились
minutes-state-cancelled = Протокол не действует
minutes-line-not-issued = Протокол ещё не оформлен.
minutes-line-asked = Ждём, когда { $name } поставит подпись.
minutes-line-paper = Его подпишут на бумаге, а скан получат все участники.
minutes-line-awaiting-scan = Скан ещё загружается. Как только он придёт, протокол будет считаться подписанным.
minutes-line-automatic = Итоги определены голосами самих участников и уже окончательны.
minutes-line-signed = { $name } · { $at }
minutes-signer-is-organiser = организатор
minutes-signer-is-guest = гость собрания
minutes-line-scanned = Отправитель скана — { $name } · { $at }
minutes-line-cancelled = Причина отмены — { $reason }.
minutes-line-edited = В протокол они попадут только с новой редакцией.

minutes-open = Протокол
minutes-issue = Оформить протокол
minutes-correct = Исправить протокол
minutes-reissue = Учесть изменения в записях
minutes-fix-typo = Заменить слова
minutes-reissue-hint = Явку и записи сначала исправьте в собрании, затем учтите изменения здесь.
minutes-change-records = Явка, решения, поручения
minutes-sign = Подписать
minutes-add-scan = Загрузить скан с подписью
minutes-scan-offer = <b>Это скан подписанного протокола?</b>
    Пока сообщение никому не ушло.
minutes-use-as-scan = Это скан протокола № { $number }
minutes-get-file = Скачать протокол
minutes-download = Скачать протокол
minutes-get-draft = Скачать проект в Word
minutes-get-scan = Скачать скан
minutes-files = Выписки и редакции
minutes-to-ballot = К голосованию
minutes-in-ru = Протокол на русском
minutes-in-en = Протокол на английском

minutes-extracts = Выписки по вопросам
minutes-editions = Протокол целиком
minutes-edition = Редакция { $edition }
minutes-edition-stored = Исходный файл редакции { $edition } ({ $language ->
        [ru] рус.
       *[en] англ.
    })
minutes-edition-scan = Скан редакции { $edition }
minutes-edition-typo = Заменены слова: { $typo }
minutes-edition-changes = Что изменилось в этой редакции: { $topics }
minutes-changes-since = Что изменилось по сравнению с редакцией { $edition }: { $topics }
minutes-will-be-outdated = ⚠️ <b>{ $minutes }</b> придётся исправить и подписать заново. Что изменится: { $topics }.
minutes-will-keep = ⚠️ <b>{ $minutes }</b> останется прежним, пока вы его не исправите. В чём он разойдётся с записями: { $topics }.
minutes-will-be-void = ⚠️ <b>{ $minutes }</b> перестанет действовать.
minutes-topic-title = название
minutes-topic-time = дата или время
minutes-topic-place = место
minutes-topic-chair = председатель
minutes-topic-secretary = секретарь
minutes-topic-attendance = состав присутствующих
minutes-topic-agenda = повестка или ход обсуждения
minutes-topic-resolutions = решения
minutes-topic-results = голосования
minutes-topic-wording = формулировки, вынесенные на голосование
minutes-topic-counters = кто считал голоса
minutes-topic-action-items = поручения
minutes-topic-names = имена или названия
minutes-topic-credentials = должности или доверенности
minutes-topic-dissents = особые мнения
minutes-file-name = Протокол № { $number } от { $day }{ $edition ->
        [1] {""}
       *[other] {" "}(редакция { $edition })
    }
minutes-file-signed = { minutes-file-name }, подписан
minutes-file-draft = Проект протокола от { $day }
minutes-file-extract = Выписка из протокола № { $number } от { $day }, вопрос { $item }

form-name-minutes_issue = оформление протокола
form-send-minutes_issue = Оформить и разослать
question-minutes_chair = <b>Кто председательствовал?</b>
    
    Если его нет в списке, сначала добавьте его представителем в карточке организации.
question-minutes_remote_chair = <b>Кого указать председателем?</b>
label-minutes_chair = Председатель
question-minutes_signer = <b>Кто подпишет?</b>
label-minutes_signer = Кто подпишет
minutes-on-paper = На бумаге
minutes-not-checked-in = { $name } (нет отметки о приходе)
minutes-blank-chair = Оставить место для имени
question-minutes_secretary = <b>Кто был секретарём?</b>
label-minutes_secretary = Секретарь
minutes-same-secretary = без изменений
minutes-secretary-is = Секретарь — { $name }.
minutes-further-question = Ответы сохранены, и появился ещё один вопрос.
question-minutes_secretary_name = <b>Как записать секретаря в протоколе?</b>
    
    Напишите фамилию, имя и отчество.
label-minutes_secretary_name = Имя секретаря
question-minutes_chair_name = <b>Как записать председателя в протоколе?</b>
    
    Напишите фамилию, имя и отчество.
label-minutes_chair_name = Имя председателя
question-minutes_signer_name = <b>Как записать в протоколе того, кто его подпишет?</b>
    
    Напишите фамилию, имя и отчество.
label-minutes_signer_name = Имя подписывающего
minutes-name-known = Сейчас записано «{ $name }».
minutes-name-not-full = Нужны хотя бы имя и фамилия, с заглавной буквы. Например: Орлова Ольга Петровна.
question-minutes_began = <b>Когда собрание началось и закончилось на самом деле?</b>

    Например: 10:05–11:40, или только начало: 10:05.
field-minutes_began = <b>Начало</b> Когда собрание началось на самом деле. Если время записано в ходе собрания и верно, оставьте поле пустым.
label-minutes_began = Начало
question-minutes_ended = <b>Когда собрание закончилось на самом деле?</b>

    Например: 11:40, или вместе с началом: 10:05–11:40.
field-minutes_ended = <b>Окончание</b> Когда оно закончилось на самом деле.
label-minutes_ended = Окончание
minutes-time-in-future = Это время ещё не наступило: { $at }. Напишите время ещё раз.
minutes-date-is-signed = Протокол подписан с датой { $day }, и по ней ссылаются на его решения. Теперь можно исправить время, но не день.
minutes-will-state-times = Собрание прошло { $day }, { $hours }.
minutes-will-state-no-times = Собрание прошло { $day }.
minutes-beginning-unknown = ⚠️ Время начала неизвестно. Нажмите «{ minutes-edit-times }», иначе в протоколе его не будет.
minutes-times-unknown = ⚠️ Неизвестно, когда собрание на самом деле началось и закончилось. Нажмите «{ minutes-edit-times }», иначе в протоколе будет только дата.
minutes-beginning-early = ⚠️ Начало записано раньше объявленного: { $at }. Если собрание началось позже, исправьте время.
minutes-end-unknown = ⚠️ Время окончания неизвестно. Нажмите «{ minutes-edit-times }», иначе в протоколе его не будет.
question-minutes_counters = <b>Кто считал голоса, если не секретарь?</b>

    Например: Орлова А. В., Ким Д. С.
label-minutes_counters = Кто считал голоса
question-minutes_cards = <b>Какие должности и доверенности указать в новой редакции?</b>

    Карточки этих людей теперь расходятся с протоколом. Берите данные из них, только если в протоколе ошибка.
label-minutes_cards = Должности и доверенности
minutes-cards-keep = Оставить прежние
minutes-cards-take = Взять из карточек
minutes-card-differs = • { $name }: { $old } → { $new }
question-minutes_action_items = <b>Как записать поручения в новой редакции?</b>

    После оформления протокола они изменились. Учитывайте это, только если в протоколе ошибка.
label-minutes_action_items = Поручения
minutes-action-items-keep = Оставить прежними
minutes-action-items-take = Записать, как сейчас
minutes-action-item-was = • В протоколе: { $text }
minutes-action-item-is = • Сейчас: { $text }
question-minutes_tell = <b>Сообщить участникам о новой редакции?</b>
    
    Решения и состав присутствовавших не изменились.
label-minutes_tell = Участникам
minutes-tell-yes = Исправить и сообщить
minutes-tell-no = Исправить без сообщения
minutes-edit-times = Указать время
minutes-will-issue = Оформить протокол № { $number }?
minutes-will-reissue = Выпустить редакцию { $edition } протокола № { $number }?
minutes-will-sign = <b>Подпишет { $chair ->
        [1] председатель { $name }
       *[0] { $name }
    }.</b>
minutes-will-be-on-paper = <b>Протокол подпишут на бумаге.</b>
minutes-will-need-no-signature = <b>Подпись не нужна.</b>
minutes-to-all = Протокол получат:
minutes-members-not-told = Участникам не сообщим.
minutes-will-leave-seats = ⚠️ Пункт { $clause }: { $count ->
        [one] { $count } место не занято
        [few] { $count } места не заняты
       *[other] { $count } мест не заняты
    }.
minutes-unnamed = ⚠️ { $line }
minutes-power-is-later = ⚠️ { $name }: доверенность в карточке выдана после собрания и в протокол не попадёт. Если действовала прежняя, впишите её в карточку на время оформления протокола.
minutes-no-chair = ⚠️ Председатель не назван: в протоколе останется место для имени.
minutes-skipped = ⚠️ { $count ->
        [1] Вопрос № { $numbers } будет записан как нерассмотренный.
       *[other] Вопросы № { $numbers } будут записаны как нерассмотренные.
    }
minutes-issued = Протокол оформлен.
minutes-went-to-all = Протокол уже разослан всем участникам.
minutes-went-with-result = Участники уже получили итоги, а с ними — доступ к протоколу.
minutes-edition-is-open = Эта редакция уже доступна всем участникам.
minutes-close-sure = Закрыть голосование без протокола?
minutes-close-told = Все, кого приглашали голосовать, узнают, что оно отменено: решение не состоялось.
minutes-nothing-decided = решение не состоялось, протокол не оформляется
minutes-will-resolve = ⚠️ <b>Пункт { $clause } будет записан как принятый без голосования.</b>
minutes-will-omit-motion = ⚠️ <b>{ $considered ->
        [0] Вопрос { $number } будет записан как нерассмотренный. Голоса
       *[other] Вопрос { $number }: голоса
    } не внесены, поэтому решением не станет:</b> { $question }
minutes-open-item = Открыть вопрос { $number }
minutes-stray-resolution = ⚠️ В записях к вопросу { $number } сказано, что что-то решили, но решением это не станет. Чтобы стало, откройте вопрос, нажмите «Изменить» и перенесите эти слова в «Решили».
minutes-ask-about-leavers = ⚠️ Кворум для решения по вопросу { $number } зависит от того, кто был в зале. Откройте вопрос и ответьте, иначе решением оно не станет.
minutes-will-not-resolve-some = ⚠️ Записано без кворума и не станет решением: «{ $words }»
minutes-will-not-resolve = ⚠️ Кворума нет, поэтому записанное в «Решили» не станет решением. Если отмечены не все, сначала нажмите «Кто пришёл?».

form-name-minutes_typo = замена слов в протоколе
form-send-minutes_typo = Выпустить новую редакцию
question-minutes_wrong = <b>Какие слова заменить?</b>

    Напишите слово или несколько слов точно так, как в протоколе.
label-minutes_wrong = Написано
question-minutes_right = <b>Как должно быть?</b>
label-minutes_right = Должно быть
minutes-typo-not-found = Не нашлось «{ $text }» в названии, месте, повестке, записях, решениях и поручениях. Проверьте написание: нужны целые слова. Голос, а до первой подписи и имя исправьте в их карточке, а затем откройте протокол и нажмите «Исправить протокол» и «Учесть изменения в записях».
minutes-will-read = { $count ->
        [one] Исправим { $count } место.
        [few] Исправим { $count } места.
       *[many] Исправим { $count } мест.
    } Получится:
    { $lines }
minutes-place = • { $text }
minutes-will-stand-beside = ⚠️ За эти слова голосовали, поэтому прежний текст останется рядом с исправленным.

form-name-minutes_scan = скан протокола
form-send-minutes_scan = Разослать скан
question-minutes_scan = <b>Приложите скан подписанного протокола</b>

    PDF или фото первой страницы.
label-minutes_scan = Скан
question-minutes_pages = <b>Есть ли ещё страницы?</b>

    Приложите их, если они в отдельных файлах.
label-minutes_pages = Остальные страницы
minutes-will-scan = Разослать как подписанный протокол № { $number } { $count ->
        [one] скан из { $count } файла
       *[other] скан из { $count } файлов
    }: { $names }?
minutes-replace-scan = Заменить скан
minutes-scan-more-pages = Если прислать ещё файл, он добавится к скану.
minutes-scan-is-final = ⚠️ Итоги станут окончательными, и замена скана этого не отменит.
minutes-scan-by = Это скан подписанного протокола. Отправитель — { $name }.
minutes-signed-since = Впервые подписан: { $at }
minutes-replace-scan-of = { $edition ->
        [0] Заменить скан
       *[other] Заменить скан редакции { $edition }
    }
minutes-withdraw-scan-of = { $edition ->
        [0] Отозвать скан
       *[other] Отозвать скан редакции { $edition }
    }
form-name-minutes_new_scan = замена скана протокола
form-send-minutes_new_scan = Заменить и разослать
form-name-minutes_no_scan = отзыв скана протокола
form-send-minutes_no_scan = Отозвать и сообщить всем
question-minutes_scan_reason = <b>Что не так с нынешним сканом?</b>

    Причину увидят участники.
label-minutes_scan_reason = Причина
minutes-will-replace-scan = Заменить скан протокола № { $number } новым, { $count ->
        [one] из { $count } файла
       *[other] из { $count } файлов
    }: { $names }?
minutes-will-withdraw-scan = Отозвать скан протокола № { $number }?
minutes-old-scan-stays = Открыть прежний скан здесь смогут только организаторы и те, кто вправе подписать протокол. Копии, уже доставленные в чаты, останутся.
minutes-scan-replaced = Скан заменён, новый рассылается участникам.
minutes-new-scan-awaited = Новый скан ещё загружается. Как только он придёт, он заменит прежний.
minutes-scan-withdrawn = Скан отозван, участники получат сообщение.
minutes-scan-is-replaced = Скан протокола № { $number }{ $edition ->
        [1] {""}
       *[other] {" "}(редакция { $edition })
    } { $withdrawn ->
        [1] отозван
       *[0] заменён
    }
minutes-scan-replaced-by = { $withdrawn ->
        [1] Кем отозван
       *[0] Кем заменён
    }: { $name }, { $at }. Причина: { $reason }
minutes-old-scan = Прежний скан: { $names }. Его отправитель — { $name }, { $at }.
minutes-scan-changes-nothing = Протокол остаётся подписанным, а его решения — окончательными.
minutes-scan-is-retired = ⚠️ <b>Этот скан { $withdrawn ->
        [1] отозван
       *[0] заменён
    }</b>
minutes-old-scans = Прежние сканы
minutes-replaced-scan = { $withdrawn ->
        [1] Отозванный
       *[0] Заменённый
    } скан редакции { $edition }

minutes-final-when-signed = Решения окончательны, когда протокол подписан.
minutes-asked-to-sign = Кто подпишет: { $name }
minutes-chair-may-sign = Подписать вправе председатель: { $name }
minutes-present-names = <blockquote expandable>{ $names }</blockquote>
minutes-names-in-file = Чтобы увидеть, кто участвовал, скачайте протокол: список — в приложении.
minutes-who-took-part = <b>{ $remote ->
        [1] Участвовали
       *[0] Присутствовали
    }:</b> { $names }
minutes-turnout-and-quorum = { $remote ->
        [1] Участвовали
       *[0] Присутствовали
    } { $count } из { $of }, кворум — { $quorum }.
minutes-turnout-before-newcomers = До приёма новых участников: { $count } из { $of }, кворум — { $quorum }.
minutes-please-sign = Просим подписать протокол № { $number }
minutes-is-all-correct = <b>В протоколе № { $number } всё верно?</b> { $count ->
        [0] Подтвердите это подписью.
       *[other] Подписанные решения окончательны.
    }
minutes-receipt-signed = ✓ { $name }, { $at }
minutes-receipt-scanned = ✓ Отправитель скана — { $name }, { $at }
minutes-resolutions-are-final = Решения окончательны.
minutes-toast-signed = Протокол подписан
minutes-with-edition = { $title }, редакция { $edition }
minutes-you-are-asked = Вас просят подписать протокол
minutes-you-may-sign = Вы можете подписать протокол
minutes-sign-effect = Подписью вы подтверждаете, что всё записано верно. Подписанные решения окончательны.
minutes-sign-is-optional = Это необязательно: подпись только подтвердит, что всё записано верно.
minutes-reminder = Напоминаем, что протокол ждёт вашей подписи.
minutes-entered = <b>За вашу организацию ({ $name }) отмечено вручную:</b>
    { $lines }
    Если что-то не так, сообщите организаторам.
minutes-entered-presence = • присутствие, { $name }
minutes-entered-vote = • { $question } — { $choice }
minutes-entered-no-vote = • { $question } — не голосовала
minutes-signed = { $title } подписан

minutes-not-issuer = Протокол оформляет организатор или секретарь. Исправить подписанный может только организатор.
minutes-too-early = Протокол можно оформить, когда собрание начнётся.
minutes-voting-runs = Протокол можно оформить, когда голосование закончится.
minutes-ballot-is-open = Сначала подведите итог голосования «{ $question }» или отмените его.
minutes-are-replaced = Вышла новая редакция протокола, поэтому прежняя не подписана.
minutes-are-outdated = После оформления протокола в записях есть изменения: { $topics }. Его нужно исправить и подписать заново.
minutes-are-signed = Протокол уже подписан.
minutes-scan-needs-name = Скан рассылается с именем отправителя. Сначала откройте раздел «Учётная запись» и нажмите «Указать имя».
minutes-have-scan = У этой редакции уже есть скан. Чтобы разослать другой, откройте протокол и нажмите «Заменить скан».
minutes-lack-scan = У этой редакции сейчас нет скана. Откройте протокол, чтобы увидеть, как он подписан.
minutes-scan-is-same = Именно этот скан уже приложен к протоколу. Нажмите «Заменить скан» и пришлите нужный.
minutes-scan-is-needed = Подпись под протоколом подтверждает только этот скан. Замените его или сначала попросите председателя либо представителя участвовавшей организации открыть протокол и нажать «Подписать».
minutes-scan-failed = Один из файлов скана не удалось получить. Нажмите «Заменить скан» и пришлите все страницы заново: подойдёт PDF или фото.
minutes-not-signer = Подписать может председатель собрания или представитель участвовавшей организации, записанный до оформления протокола, но не тот, кто его оформил.
minutes-have-new-dissent = В протоколе есть то, чего мы вам ещё не показывали. Прочитайте решения и особые мнения и нажмите «Подписать» ещё раз.
minutes-lack-item = Этого вопроса нет в протоколе: его добавили после оформления.

minutes-coming = Протокол ждёт подписи
minutes-coming-signer = подписывает { $name }
task-minutes-issue = Пора оформить протокол
task-minutes-issue-button = Оформить протокол
task-minutes-reissue = Записи собрания изменились, и нужно исправить протокол
task-minutes-reissue-button = Исправить протокол
task-minutes-scan = Нужен скан подписанного протокола
task-minutes-scan-button = Загрузить скан
task-minutes-call = Протокол до сих пор не подписан
task-minutes-signer = подписывает { $signer }, { $phone }
task-minutes-call-button = Получить подпись
task-minutes-no-signer = Выбранный человек больше не может подписать протокол: попросите другого
task-minutes-sign = Вас просят подписать протокол
task-minutes-sign-button = Подписать протокол
task-minutes-close = Голосование ничего не решило, и его можно закрыть без протокола
task-minutes-close-button = Закрыть без протокола
