# Approving, signing and correcting minutes.

minutes-body-assembly = общее собрание
minutes-body-founders = учредительное собрание
minutes-body-council = совет кластера
minutes-body-group = рабочая группа
approval-sure = Утвердить протокол?
approval-sure-text = Он получит № { NUMBER($number, useGrouping: 0) } за { NUMBER($year, useGrouping: 0) } год ({ $body }). { $people ->
        [one] Его сразу получит { $people } человек.
        [few] Его сразу получат { $people } человека.
       *[other] Его сразу получат { $people } человек.
    } После этого слова протокола не меняются: об ошибке можно будет только сообщить всем.
approval-undecided = <b>Решения по этим пунктам не записаны.</b> В протоколе будет сказано, что их не принимали:
    { $lines }
approval-item = { $number }. { $title }
approval-signing = Подписывают: { $chair }; { $secretary }.
approval-yes = Да, утвердить
approval-other-signers = Подписывают другие
approval-other-body = Это { $body }
approval-number-taken = Этот номер уже занят: коллега утвердил другой протокол. Нажмите «Утвердить протокол» ещё раз.
minutes-signers-missing = Сначала назовите председательствующего и секретаря: они подписывают протокол.
approval-done = <b>Протокол № { NUMBER($number, useGrouping: 0) } утверждён.</b> Участники получают его с файлом. Распечатайте и подпишите протокол, затем пришлите скан.
    { $title }
minutes-published = Утверждён протокол № { NUMBER($number, useGrouping: 0) }
minutes-published-text = { $title }
    { $at }
approval-saved-corrected = <b>Файл принят.</b> Участники получат его рядом с протоколом по записям, с пометкой о ручной правке.
    { $title }
approval-saved-signed = <b>Подписанный экземпляр принят.</b> Контрольная сумма файла появится в журнале.
    { $title }
approval-hashed = Подписанный протокол сохранён
approval-hashed-text = { $title }
    SHA-256: <code>{ $sha256 }</code>
approval-own-file = Участники получат протокол по записям и, с именем приславшего, исправленный файл: { $name }, прислан { $at }. В нём должен стоять № { NUMBER($number, useGrouping: 0) }.
approval-drop-file = Убрать этот файл
approval-other-day = <b>Тот ли это файл?</b> В его названии { $day }, а собрание было { $at }. Если файл не тот, уберите его.
approval-colleague-sent = Есть исправленный файл протокола: { $file }
approval-colleague-sent-text = Его прислал организатор: { $name }. После утверждения участники получат этот файл вместе с протоколом по записям.
    { $title }
approval-file-too-late = <b>Протокол № { NUMBER($number, useGrouping: 0) } уже утверждён, его файл не меняется.</b> Если в нём ошибка, сообщите о ней всем.
    { $title }
approval-offer = Что это за файл?
approval-offer-corrected = Исправленный протокол
approval-offer-signed = Подписанный протокол
question-minutes_heads = <b>Кто подписывает протокол?</b> Напишите по одному человеку в строке: председательствующий, секретарь, дальше счётная комиссия. Если секретарь — вы, а комиссии не было, хватит первой строки.

    Например:
    Сидоров П. П., генеральный директор
    Секретарёва О. И.
approval-signers-known = <b>Уже названы, писать их не нужно:</b>
    { $lines }
form-name-minutes_heads = председатель и секретарь собрания
question-minutes_file = <b>Пришлите исправленный файл протокола.</b> Участники получат его с вашим именем, рядом с составленным по записям.
label-minutes_file = Файл
form-name-minutes_file = исправленный файл протокола
question-minutes_scan = <b>Пришлите скан подписанного протокола:</b> PDF или фото.
label-minutes_scan = Скан
form-name-minutes_scan = подписанный протокол
question-minutes_correction = <b>Что в протоколе неверно и как должно быть?</b> Например: В пункте 5 следует читать: «за» — 14.
form-name-minutes_correction = исправление протокола
form-send-minutes_correction = Сообщить всем
approval-correct-sure = <b>Сообщить всем об ошибке в протоколе № { NUMBER($number, useGrouping: 0) }?</b>
    { $text }

    { $people ->
        [one] Это сообщение получит { $people } человек.
        [few] Это сообщение получат { $people } человека.
       *[other] Это сообщение получат { $people } человек.
    } Исправление останется под протоколом.
minutes-corrected = Исправление к протоколу № { NUMBER($number, useGrouping: 0) }
minutes-corrected-text = Внесено организатором, без голосования: { $text }
    { $title }

# Meeting file downloads.

files-list = Файлы собрания: { $title }
files-entry = { $at }
    SHA-256: <code>{ $sha256 }</code>
files-kind-drawn = Протокол по записям
files-kind-corrected = Протокол с ручной правкой
files-kind-signed = Подписанный протокол
files-uploaded-by = Кто загрузил: { $name }. Этот файл может расходиться с записями.
files-uploaded = <b>Отдельный файл: «{ $kind }».</b> { $origin } Сверяйте его с протоколом по записям.
files-get-minutes = Протокол (Word)
files-get-attendance = Лист регистрации
files-get-votes = Голоса поимённо
files-extract = Выписка из протокола
files-extract-which = Из какого пункта нужна выписка?
files-send-corrected = Прислать исправленный файл
files-send-signed = Прислать подписанный скан
files-name-minutes = Протокол
files-name-approved = Протокол № { NUMBER($number, useGrouping: 0) }
files-name-edited = Протокол № { NUMBER($number, useGrouping: 0) } (ручная правка)
files-name-attendance = Лист регистрации
files-name-votes = Голоса поимённо
files-name-extract = Выписка из протокола
files-to-sign-button = Лист для подписей
files-to-sign = <b>Лист для подписей: { $count } { $count ->
        [one] организация
        [few] организации
       *[many] организаций
    }</b>
    Распечатайте его и положите у входа.
files-votes = <b>{ $text }</b>
    { $lines }
files-no-votes = На этом собрании не голосовали.
files-missing = Такого файла нет. Откройте файлы собрания ещё раз.
vote-by-name = { $name } — { $choice }
