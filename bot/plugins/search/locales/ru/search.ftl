search = Поиск
search-submit = Найти
search-what = Что найти?
search-hint = Введите любые слова: название или его часть, услугу, тему решения или «протокол № 1».
search-common-word = кластер
search-heading = Поиск: «{ $words }»
search-none = Ничего не нашлось
search-none-hint = Попробуйте другие слова или часть названия.
search-corrected = Возможно, вы имели в виду «{ $words }».
search-partial = Всех слов сразу нигде нет. Вот самое близкое.
search-group = { $kind } ({ $count })
search-group-partial = { $kind } с частью слов ({ $count })
search-passage = { $before }<b>{ $word }</b>{ $after }
search-minutes = Протокол № { $number } от { $day }
search-former-name = Ранее:
search-needs = Ищет:

## Kinds of results

search-kind-section = Разделы
search-kind-participant = Участники
search-kind-person = Люди
search-typed-decision = { $source }, без голосования
search-kind-decision = Решения
search-kind-document = Документы
search-kind-project = Проекты
search-kind-action_item = Мероприятия и поручения
search-kind-meeting = Собрания
search-kind-minutes = Протоколы
search-kind-ballot = Голосования
search-kind-poll = Опросы
search-kind-announcement = Объявления

search-void-cancelled = отменено
search-void-repealed = отменено
search-void-withdrawn = отозвано
search-void-superseded = не действует
search-void-closed = завершён
search-void-left = организация выбыла

## Synonyms of the message whose key follows "search-words-". Endings do not matter.
## A text opens a section at once if the section has all its keywords.

search-words-meeting-next =
    когда где будет куда во сколько время дата место адрес следующее очередное заседание совещание встреча собираемся
    состоится пройдёт проходит начало начинаем идти приходить подойти ехать приехать добраться доехать ссылка зум zoom
    подключиться онлайн удалённо дистанционно придёт кворум отметиться отметьте приехал пришёл пришла здесь тут
search-words-label-meeting_agenda = повестка дня материалы презентации обсуждать
search-words-minutes-all = последний прошлый
search-words-search-kind-decision = решили решено
search-words-menu-decisions = решили решено принятые реестр
search-words-menu-button = начать старт главное
search-words-menu-tasks = задания поручения дела что мне нам от меня нас нужно надо делать сделать требуется ждут
search-words-menu-meetings = список
search-words-meetings-past = прошлые
search-words-menu-ballots =
    голос голосовать проголосовать переголосовать изменить бюллетень заочное итоги результаты выборы победил второй тур
    закончилось заканчивается срок числа
search-words-menu-announcements = новости нового рассылка последние
search-words-menu-participants = список члены кластера организации справочник добавить загрузить
search-words-tables = выгрузить выгрузка экспорт скачать эксель xlsx
search-words-menu-organisation = карточка реквизиты добавить пригласить коллегу сотрудника представителя поменять сменить изменить телефон
search-words-menu-roadmap = план вехи мероприятия сроки кластера график диаграмма Ганта
search-words-connectedness-title = связанность схема
search-words-menu-cooperation = связи
search-words-menu-documents = библиотека файлы кластера
search-words-dossier = годовой отчёт
search-words-menu-website = войти зайти вход
search-words-menu-help = помогите справка ты умеешь пользоваться
search-words-menu-language = сменить поменять русский русски английский
