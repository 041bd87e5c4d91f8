inbox-search = Найти это
search-help = Чтобы что-то найти, напишите пару слов: «когда собрание?», «повестка», «кто делает стерилизацию?»
    Бот предложит поискать по ним.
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

## Kinds of results

search-kind-section = Разделы
search-kind-person = Люди
search-typed-decision = { $source }, без голосования
search-kind-decision = Решения
search-kind-minutes = Протоколы

search-void-cancelled = отменено
search-void-repealed = отменено
search-void-withdrawn = отозвано
search-void-superseded = не действует
search-void-closed = завершён
search-void-left = организация выбыла

## Synonyms of the message whose key follows "search-words-". Endings do not matter.
## Those of a menu entry or another page stand beside its label, in its owner's file.
## A text opens a section at once if the section has all its keywords.

search-words-label-meeting_agenda = повестка дня материалы презентации обсуждать
search-words-search-kind-decision = решили решено

help-search = Поиск — вверху каждой страницы
help-search-text = Он находит участников, собрания, решения и протоколы по одному слову.
page-search-hint = Решения, собрания, участники
search = Поиск
