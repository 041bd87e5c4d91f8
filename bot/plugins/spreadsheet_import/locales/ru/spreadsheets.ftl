# Importing a list of participants.

import-start = Загрузить список
directory-import = Загрузить список
import-register-hint = Готовый список можно загрузить из файла Excel или вставить текстом.
import-one-file = Присылайте таблицы по одной.
import-doubtful-list = Это список участников?
import-doubtful-list-body = Как организации будут добавлены: { $names }. В списке нет ни ИНН, ни телефонов, ни почты: возможно, он о другом. Пока ничего не сохранено.
import-are-participants = Да, это участники
import-template-hint = Таблица участников служит и образцом: её можно дополнить и загрузить обратно.
form-name-import = список участников
question-import_source = <b>Пришлите список участников: файлом (Excel, ODS, CSV) или текстом</b>

    Таблицу пришлите файлом: Telegram не сохраняет её столбцы. В тексте пишите по организации в строке:
    ООО «Лад» — Орлова Анна, director@example.org

    Обязательно только название. Сначала покажем, что получится.
field-import_source = <b>Вставьте список участников или выберите файл (Excel, ODS, CSV).</b>
    Подойдут ячейки из Excel или Word либо по организации в строке: ООО «Лад» — Орлова Анна, director@example.org. Обязательно только название.
import-source-missing = Нужен файл или текст списка.
import-paste-too-long = <b>Эта часть не добавлена: для текста список слишком длинный.</b> Пришлите его файлом.

import-reading = Читаем список
import-reading-details = Обычно это занимает несколько секунд.
import-send-file = Отправить файл
import-show = Показать результат
import-unreadable-broken = Файл не читается
import-unreadable-broken-body = Откройте его в Excel, сохраните как «Книга Excel (.xlsx)» и пришлите ещё раз.
import-unreadable-protected = Файл защищён паролем
import-unreadable-protected-body = Снимите пароль, сохраните файл и пришлите ещё раз.
import-unreadable-too_large = Таблица слишком большая
import-unreadable-too_large-body = Скопируйте строки с участниками, не больше 5000, в новую книгу и пришлите её.
import-unreadable-spread = Этот файл XLS не читается
import-unreadable-spread-body = Его ячейки слишком далеко друг от друга: хватает одного случайного пробела вдали от таблицы. Сохраните файл как XLSX и пришлите ещё раз.
import-unreadable-empty = В списке нет ни одной организации
import-unreadable-empty-body = Впишите их и пришлите список ещё раз.
import-unreadable-no_names = Не найден столбец с названиями организаций
import-unreadable-no_names-body = Укажите его сами или пришлите другой список.
import-unreadable-run_on = В чате столбцы таблицы слились
import-unreadable-run_on-body = Статусы не отделить от других ячеек, поэтому непонятно, кто голосует. Пришлите таблицу файлом или скопируйте её из исходного документа и вставьте на сайте.
import-unreadable-lost = Файл не удалось получить
import-unreadable-lost-body = Пришлите его ещё раз.

import-preview = Проверьте список
import-count-new = Новых организаций
import-count-people = Новых людей
import-count-to-complete = Дополнится карточек
import-count-completed = Дополнено карточек
import-count-unchanged = Без изменений
import-count-skipped = Пропущено строк
import-warnings = На что обратить внимание
import-no-person-name = Есть адрес, но нет имени человека: <b>{ $names }</b>. Если имя в списке есть, отделите его запятой и пришлите список заново.
import-authorities-vote = ⚠️ <b>{ $count ->
        [1] Орган власти получит
       *[other] Органы власти получат
    } право голоса,</b> как указано в списке: { $names }.
import-vote-without-role = <b>С правом голоса, хотя ни роль, ни статус не указаны: { $count }.</b> Если здесь есть орган власти, который не должен голосовать, после загрузки сделайте его наблюдателем в его карточке.
import-further-voters = <b>Кроме основных представителей, голосовать { $count ->
        [one] сможет ещё { $count } человек
        [few] смогут ещё { $count } человека
       *[other] смогут ещё { $count } человек
    }:</b> { $names }. Роль можно сменить после загрузки в карточке человека.
import-layout = Как прочитан список
import-unread = Не удалось прочитать { $count } { $count ->
        [one] значение
        [few] значения
       *[many] значений
    }. Всё, чего из-за этого не хватит в карточках, попадёт в задачи организаторов.
import-what-follows = Пока ничего не сохранено.
import-nothing-new = Загружать нечего: в списке нет ничего нового.
import-sheet = Лист
import-columns = Столбцы
import-unused = не загружается
import-column = { $title } → { $meaning }
import-first-values = Первые значения
import-far-off = Не похожи на остальные значения
import-far-off-count = Чисел, которые в сотни раз отличаются от остальных в столбце: { $count }. Проверьте единицы измерения.
import-answer-statuses = Пока ничего не сохранено. Чтобы загрузить список, ответьте ниже, кто голосует.
import-statuses = Они голосуют?
import-status-words = «{ $words }»
import-status-remarks = Участники с пометками
import-status-authorities = Органы власти
import-status-unanswered = Нужен ваш ответ.
import-status-votes = Получат право голоса.
import-status-observes = Будут наблюдателями.
import-status-left-out = Не загрузятся.
import-make-voters = Голосуют
import-make-observers = Наблюдатели
import-make-left-out = Не добавлять
import-all-observers = Все — наблюдатели
import-not-all-observers = Не все — наблюдатели
import-doubtful = Участник или подзаголовок?
import-is-subheading = Строка не загрузится, останется задача это проверить.
import-is-participant = Строка загрузится как участник.
import-make-participant = Это участник
import-make-subheading = Не участник
import-erased = Чьи-то данные стёрты. Добавить человека?
import-erased-here = В организации { $organisation } чьи-то данные были стёрты. Возможно, это тот самый человек.
import-erased-contact = Этот телефон или адрес был у человека, чьи данные стёрты.
import-erased-is-left-out = Не добавится. Добавляйте, только если это другой человек или он снова дал согласие.
import-erased-is-added = Добавится.
import-erased-add = Добавить человека
import-erased-leave-out = Не добавлять
import-likely = Та же организация?
import-likely-row = { $name } (строка { NUMBER($row, useGrouping: 0) })
import-is-same-organisation = Считаем, что та же. Строка только дополнит её карточку.
import-is-other-organisation = Считаем, что другая. Она добавится отдельно.
import-is-undecided = Без ответа она добавится наблюдателем, с задачей это проверить.
import-make-same-organisation = Та же самая
import-make-other-organisation = Это другая
import-shared = Один человек, общий ящик или преемник?
import-shared-row = { $email }: { $names }
import-is-shared = Считаем, что это общий ящик. Письма идут на него, а люди входят по приглашениям.
import-is-taken-away = { $name } больше не сможет входить с этим адресом и получит об этом сообщение.
import-is-somebody-else = Считаем, что это разные люди. Адрес остаётся у организатора.
import-is-passed = Адрес получит { $successor }, без переписки, прав и голосов предшественника. { $name } получит сообщение и останется в списке, пока вы не удалите эту карточку.
import-is-one-person = Считаем, что это один человек, { $name }.
import-make-shared = Это общий ящик
import-make-somebody-else = Это разные люди
import-make-one-person = Это один человек
import-new = Новые организации
import-completed = Дополнятся
import-unchanged = Остаются как есть
import-skipped = Пропущено
import-organisation = { $name }, { $inn }, { $status }
import-person = + { $details }, { $phone }, { $role }
import-filled = + { $column }: { $value }
import-filled-person = + { $column } ({ $name }): { $value }
import-row = Строка { NUMBER($row, useGrouping: 0) }: { $text }

import-will-be-left-out = не загрузится
import-was-left-out = не загружается
import-note-read-as = { $column } «{ $cell }» — взято { $value }
import-note-formula = { $column } { $outcome }: вместо значения ошибка формулы { $cell }
import-note-rounded = { $column } «{ $cell }» { $outcome }: Excel округлил номер. Задайте столбцу формат «Текстовый» и введите номер заново
import-note-typo = { $column } «{ $cell }» { $outcome }: опечатка. Возможно, это { $value }
import-note-checksum = { $column } «{ $cell }» { $outcome }: опечатка, контрольная цифра не сходится
import-note-too-long = { $column } «{ $cell }» { $outcome }: слишком длинно
import-note-invalid = { $column } «{ $cell }» { $outcome }: { $expected ->
        [inn] нужны 10 цифр, у предпринимателя 12
        [ogrn] нужны 13 цифр, у предпринимателя 15
        [kpp] нужны 9 знаков
        [cluster_role] такой роли нет, выберите её потом в карточке
        [status] нужно «с правом голоса» или «наблюдатель», иначе новый участник будет наблюдателем
        [role] нужно «основной представитель», «представитель» или «контактное лицо»
        [name] нужно имя человека
        [position] нужна должность, без телефона и почты
        [phone] нужен номер с кодом города
        [country_code] на местный не похож, нужен номер с «+» и кодом страны
        [email] нужен адрес вида name@example.org
       *[other] нужны слова
    }
import-note-not-understood = «{ $cell }» { $outcome }: непонятно, что это
import-note-surplus = «{ $cell }» { $outcome }: у человека может быть один телефон и один адрес почты
import-note-several-people = «{ $cell }» { $outcome }: в ячейке несколько человек, взят только первый и без контактов. Остальное добавьте в карточке
import-note-other-sheet = Лист «{ $cell }» { $outcome }, а на нём тоже есть участники. Пришлите файл ещё раз и выберите этот лист через «Прочитать иначе».
import-note-far-columns = Правый край листа { $outcome }: читается не больше 200 столбцов и не дальше столбца IV. Если эти данные нужны, перенесите их левее и пришлите файл ещё раз.
import-note-other-people = В столбце «{ $cell }» тоже есть люди. В строках, где назван кто-то ещё, этот столбец { $outcome }. Чтобы добавить их, пришлите файл ещё раз и укажите их столбцы через «Прочитать иначе».
import-note-doubtful = { $cell } — похоже на подзаголовок или подпись. Если это участник, добавьте его отдельно
import-note-kept = { $column }: остаётся «{ $value }», а не «{ $cell }»
import-note-address-not-added = адрес { $cell } не добавится: { $name } уже пользуется ботом и может указать почту в своей учётной записи
import-note-ended = { $cell } не добавится: этого человека или адрес убрали из организации. Вернуть можно в её карточке
import-note-run-on = «{ $cell }» { $outcome }: ячейки слились, и непонятно, где кончается название. Пришлите таблицу файлом или поставьте после названия точку с запятой
import-note-no-name = { $cell } — нет названия организации
import-note-former = { $cell } — бывший участник. Вернуть его можно в карточке
import-note-repeated = { $cell } — тот же ИНН или ОГРН, что у другой организации ({ $name }). Исправьте номер или название
import-note-as-is = { $cell } — похоже на заголовок, итог или примечание
import-note-hidden = { $cell } — скрыта или зачёркнута в таблице
import-note-excluded = { $cell } — вы решили её пропустить

import-confirm = Загрузить
import-change-layout = Прочитать иначе
import-discard = Не загружать
import-done = Список загружен
import-tasks-left = Осталось исправить или проверить { $count } { $count ->
        [one] место
        [few] места
       *[many] мест
    }. Это есть в ваших задачах.
import-task = { $name }: в загруженном списке прочитано не всё
import-task-row = Строка загруженного списка пропущена
import-task-part = Часть загруженного списка пропущена
import-task-duplicate = { $name } и { $other } — возможно, одна организация
import-task-duplicate-hint = Поэтому первая загружена без права голоса. Объедините их или дайте ей голос.
import-task-open = Открыть карточку
import-task-dismiss = Оставить как есть
import-task-dismissed = Задача снята.
import-discarded = Список не загружен.
import-changed = Список или карточки участников изменились. Проверьте ещё раз.
import-gone = Этот список уже загружен, отменён или заменён новым.

form-name-import_layout = как читать список
import-what-to-change = Что прочитать иначе?
form-send-import_layout = Прочитать заново
question-import_sheet = <b>Какой лист загрузить?</b>
label-import_sheet = Лист
question-import_header = <b>В какой строке заголовки столбцов?</b>
label-import_header = Заголовки
import-no-header = Заголовков нет
question-import_column = <b>Какой столбец прочитан неверно?</b>
label-import_column = Столбец
question-import_meaning = <b>Что в этом столбце?</b>
label-import_meaning = Что в нём
import-leave-out = Не загружать его
question-import_excluded = <b>Какие строки пропустить?</b>

    Номера через запятую, например: 3, 7–9.
label-import_excluded = Пропустить строки
import-row-numbers = Нужны номера строк через запятую, например: 3, 7–9.

# The columns of a list that staff keep as their own.

import-replaced = Заменятся значения
import-replaced-value = { $label }: было { $old }, станет { $new }
import-not-read = Значения, которые не удалось прочитать
import-count-columns = Новых столбцов
import-count-values = Добавится значений
import-count-replaced = Заменится значений
import-count-saved-values = Сохранено значений
import-new-columns = { $count ->
        [1] В реестре появится ваш столбец
       *[other] В реестре появятся ваши столбцы
    }: { $names }
import-new-columns-body = Значения в таких столбцах видят только организаторы.
import-confirm-without-columns = Загрузить без новых столбцов
import-questions = Ниже { $count } { $count ->
        [one] вопрос
        [few] вопроса
       *[many] вопросов
    }: посмотрите до загрузки.
import-other-columns = Остальные столбцы
import-column-label = «{ $label }»
import-column-years = { $label } за { $years } { $count ->
        [1] год
       *[other] годы
    }
import-column-new-number = Станет числовым столбцом { $label }.
import-column-new-yes-no = Станет столбцом { $label } с ответами «да» и «нет».
import-column-new-text = Станет текстовым столбцом { $label }.
import-column-filled = Заполнит ваш столбец { $label }.
import-column-converted = После пересчёта заполнит ваш столбец { $label }.
import-spare = { $column }, где не указано
import-column-spare = Заполнит поле «{ $column }» там, где оно пусто. Остальные значения не загрузятся.
import-column-left-out = Этот столбец не загрузится.
import-column-other-unit = У вас уже есть столбец «{ $label }», а здесь другая единица измерения — «{ $unit }». Как поступить?
import-column-stated-unit = Ваш столбец — «{ $label }», а в списке сказано «{ $unit }». Это относится к этим числам? Если нет, загрузите их как есть.
import-column-in-stated-unit = Единица этих чисел — «{ $unit }».
import-column-not-in-stated-unit = «{ $unit }» к этим числам не относится.
import-column-new-stated-unit = В заголовке нет единицы измерения, а в списке сказано «{ $unit }». Это относится к этим числам? Если нет, загрузите их как есть.
import-column-take-unit = Да, это их единица
import-column-fill-as-is = Загрузить как есть
import-column-which-year = Ваш столбец «{ $name }» ведётся по годам. За какой год эти значения? Если за более ранний, допишите его в заголовок и пришлите список ещё раз.
import-column-no-changes = Новых значений нет.
import-column-added = { $count ->
        [one] Добавится { $count } значение
        [few] Добавятся { $count } значения
       *[many] Добавятся { $count } значений
    }.
import-column-replaced = { $count ->
        [one] Заменится { $count } значение
        [few] Заменятся { $count } значения
       *[many] Заменятся { $count } значений
    }.
import-column-added-and-replaced = { $count ->
        [one] Добавится { $count } значение
        [few] Добавятся { $count } значения
       *[many] Добавятся { $count } значений
    }, ещё { $replaced } { $replaced ->
        [one] заменится
       *[other] заменятся
    }.
import-column-leave-out = Пропустить
import-column-keep = Оставить
import-column-separate = Новый столбец
import-column-as-text = Как текст
import-column-as-it-was = Не как текст
import-column-fill = Заполнить
import-column-fill-named = В имеющийся столбец
import-column-convert = Пересчитать
import-column-for-year = За { $year } год
import-readings = Какое это число?
import-reading-row = «{ $cell }» в столбце «{ $title }»
import-reading-unanswered = Его можно прочитать двояко. Ответ подойдёт для всех таких чисел в столбце, а без ответа они не загрузятся.
import-reading-other-unit = Единица измерения не такая, как в столбце. Если число на кнопке верно, нажмите её: так же прочитаем остальные такие числа. Без ответа они не загрузятся.
import-reading-answered = Считаем, что это { $number } — и так же читаем остальные такие числа в столбце.
import-values-kept = { $count ->
        [one] { $count } значение из реестра останется, хотя в списке на его месте пусто.
        [few] { $count } значения из реестра останутся, хотя в списке на их месте пусто.
       *[other] { $count } значений из реестра останутся, хотя в списке на их месте пусто.
    } Очистить значение можно в самом реестре.
import-note-value = «{ $cell }» в столбце «{ $title }» { $outcome }: { $problem ->
        [ambiguous] это число можно прочитать двояко
        [digits] в числе слишком много цифр
        [rounded] Excel округлил номер. Задайте столбцу формат «Текстовый» и введите номер заново
        [no_unit] у столбца нет единицы измерения, нужно только число
        [unit] единица измерения здесь — «{ $unit }»
        [yes_no] нужно «да» или «нет»
        [length] текст слишком длинный
        [formula] вместо значения ошибка формулы или формула без сохранённого результата
        [shifted] в строке больше ячеек, чем заголовков
        [differs] в строках одной организации разные значения
       *[number] нужно одно число цифрами
    }
import-note-other-column = Столбец «{ $cell }» { $outcome }: в нём другая единица измерения или не указан год. Пришлите список ещё раз и ответьте на вопрос об этом столбце.
import-own-column = Свой столбец

record-name-import = Загрузка реестра
    .email-kind = Реестр участников
    .long-job = Загрузить реестр удобнее на сайте
    .long-job-why = Там видна вся таблица сразу.

data-table-import_tasks = Что не удалось прочитать в загруженном списке
data-table-imports = Загруженные списки участников
