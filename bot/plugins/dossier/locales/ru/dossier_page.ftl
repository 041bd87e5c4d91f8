# The dossier's page: what the secretary sees before the download.

dossier-about = Документ для министерства: краткая справка, участники, решения, кооперация, проекты и планы, с протоколами в приложении. Его можно скачать, даже если чего-то не хватает.
dossier-download = Скачать досье
dossier-edit-profile = Изменить тексты
dossier-profile = Ваши тексты
dossier-complete = Для досье всё есть
dossier-lacks = Чего не хватает

dossier-page-columns = Ваши столбцы в досье
dossier-columns-button = Столбцы
dossier-page-not-printed = не печатается
dossier-page-total-only = только итог
dossier-page-by-organisation = по организациям
dossier-page-no-total = Значения этого столбца не складываются, поэтому в досье его не будет.
dossier-page-promised = Так не напечатаем { $count } { $count ->
        [one] ответ
        [few] ответа
       *[other] ответов
    }: в запросе было обещано раскрыть меньше. Чтобы напечатать, запросите данные заново.

## What is missing. Each gap has a title, its effect on the paper, and the labels of its buttons.

gap-item = { $name } — { $note }
gap-mended = Здесь всё исправлено
gap-mended-hint = Вернитесь к досье: там видно, осталось ли что-то ещё.

gap-participants = В реестре нет участников
gap-participants-effect = С них начинается досье.

gap-minutes = У { $count ->
        [1] одного собрания или голосования
        [one] { $count } собрания или голосования
       *[other] { $count } собраний и голосований
    } нет подписанного протокола
gap-minutes-effect = Решения, которые ждут подписи, в досье не войдут.
gap-minutes-mend = Открыть протокол
gap-minutes-list = Открыть протоколы

gap-files = Не найден файл у { $count ->
        [1] одного приложения
        [one] { $count } приложения
       *[other] { $count } приложений
    }
gap-files-effect = В досье будет пометка «представляется отдельно». Приложите файл сами или попросите администратора вернуть его из резервной копии.
gap-files-scan = Скан протокола: { $title }
gap-files-list = Открыть приложения

gap-documents = В досье не { $count ->
        [1] войдёт один документ
        [one] войдёт { $count } документ
        [few] войдут { $count } документа
       *[other] войдут { $count } документов
    }
gap-documents-effect = К досье прилагаются документы, утверждённые голосованием. Вынесите документ на голосование или приложите файл сами.

gap-letterhead = Не заполнен бланк
gap-letterhead-effect = На титульном листе не будет названия и адреса организации, которая ведёт кластер.
gap-letterhead-mend = Заполнить бланк

gap-texts = Не хватает ваших текстов
gap-texts-effect = Они нужны для титульного листа и краткой справки.
gap-texts-mend = Написать

gap-signer = Не заполнена подпись
gap-signer-effect = В конце досье останутся пустые строки.
gap-signer-mend = Указать, кто подпишет

gap-registration = Нет реквизитов организации
gap-registration-effect = Если она зарегистрирована, в краткой справке нужны её название и номер.
gap-registration-mend = Указать реквизиты

gap-inn = У { $count ->
        [1] одного участника
        [one] { $count } участника
       *[other] { $count } участников
    } не указан ИНН
gap-inn-effect = В таблице участников и в реестре его не будет.
gap-inn-mend = Указать ИНН

gap-role = У { $count ->
        [1] одного участника
        [one] { $count } участника
       *[other] { $count } участников
    } не указана роль в кластере
gap-role-effect = Без роли организация не считается промышленной.
gap-role-mend = Указать роль

gap-full-name = У { $count ->
        [1] одного участника
        [one] { $count } участника
       *[other] { $count } участников
    } нет полного наименования
gap-full-name-effect = Напечатаем сокращённое.
gap-full-name-mend = Указать наименование

gap-address = У { $count ->
        [1] одного участника
        [one] { $count } участника
       *[other] { $count } участников
    } не указан адрес
gap-address-effect = В приложенном реестре его не будет.
gap-address-mend = Указать адрес

gap-road-map = Нет дорожной карты
gap-road-map-effect = В досье не будет раздела о планах кластера.
gap-road-map-mend = Начать с шаблона

gap-late = У { $count ->
        [1] одного пункта дорожной карты
        [one] { $count } пункта дорожной карты
       *[other] { $count } пунктов дорожной карты
    } прошёл срок
gap-late-effect = Так и напечатаем. Отметьте выполнение или перенесите срок.
gap-late-mend = Открыть пункт
gap-late-list = Открыть пункты

gap-links = Нет связей между участниками
gap-links-effect = В досье не будет карты кластера и раздела о связанности.
gap-links-mend = Добавить связь

gap-unconfirmed = { $count } { $count ->
        [one] связь ждёт
        [few] связи ждут
       *[other] связей ждут
    } подтверждения
gap-unconfirmed-effect = До подтверждения связь в досье не входит. Ответ по телефону можно внести самим.
gap-link = { $supplier } → { $customer }
gap-unconfirmed-mend = Открыть связь
gap-unconfirmed-list = Открыть связи

gap-totals = В { $count ->
        [1] одном столбце
        [one] { $count } столбце
       *[other] { $count } столбцах
    } не будет итога
gap-totals-effect = В итог входят все значения, и нужно их не меньше трёх. Если есть значения без названий, среди них нужны три ненулевых.
gap-totals-promised = итог выдал бы ответы, которым обещан «только итог»: выберите для столбца «Только итог» или запросите сведения заново
gap-totals-withheld = ответов, которые обещано не печатать: { $count }. Запросите сведения заново: их достаточно подтвердить
gap-totals-not-printed = сведения запрошены для итога, но у столбца стоит «Не печатать»: выберите «Только итог»
gap-totals-list = Собрать данные

gap-values = В { $count ->
        [1] одном столбце
        [one] { $count } столбце
       *[other] { $count } столбцах
    } есть пропуски
gap-values-effect = Цифры в досье охватят не всех участников.
gap-values-unknown = нет у { $count } из { $total }
gap-values-request = Открыть запрос
gap-values-fill = Внести
gap-values-list = Заполнить пропуски

gap-contracts = У { $count } { $count ->
        [one] связи
       *[other] связей
    } не указано, подписан ли договор
gap-contracts-effect = Пока ответа нет, в досье будет «договор не указан», что бы ни было написано в поле «Договор».
gap-contracts-mend = Ответить о договоре

dossier-instead-of-tables = В этих таблицах есть закрытые сведения. Органам власти отправляйте приложения из досье.
