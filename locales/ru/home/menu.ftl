# Menu, help, commands and roles.

menu-standing = { $name }, { $role }
menu-no-tasks = Сейчас от вас ничего не нужно.
menu-organisations = { $name } и ещё { $count }
menu-detail = <i>{ $text }</i>
menu-newcomer = Ваша организация уже в кластере?
newcomer-if-listed = Если да, войдите по рабочей почте: пришлём на неё код.
newcomer-ask-for-invitation = Если да, попросите у организаторов приглашение.
newcomer-if-not = Если нет, подайте заявку.
newcomer-sign-in = Да, войти по почте
newcomer-apply = Нет, подать заявку
menu-email-not-listed = Адреса { $email } нет в списке участников
menu-email-not-listed-hint = Если ваша организация уже участвует, войдите с адресом, на который приходят наши письма, или попросите у организаторов приглашение.
menu-cancelled = Отменено. Ваши ответы сохранены в черновике.
menu-button = Меню
search-words-menu-button = начать старт главное
menu-organisation = Моя организация
search-words-menu-organisation = карточка реквизиты добавить пригласить коллегу сотрудника представителя поменять сменить изменить телефон
menu-announcements = Объявления
search-words-menu-announcements = новости нового рассылка последние
menu-organisers = Организаторы
menu-help = Помощь
search-words-menu-help = помогите справка ты умеешь пользоваться
menu-language = Язык / Language
search-words-menu-language = сменить поменять русский русски английский

start-choose = Выберите язык. Choose your language.
language-ru = Русский
language-en = English
language-switched = Теперь сайт и сообщения — на русском.

help = Нажимайте кнопки под сообщениями. Вопросы приходят по одному: отвечайте сообщением или кнопкой. Если прервётесь, ответы останутся в черновике.

    О заявках и решениях спрашивайте организаторов. Если вам показали код ошибки, назовите его им.
help-line = /{ $command } — { $does }
help-commands = Команды
menu-participants = Участники
search-words-menu-participants = список члены кластера организации справочник добавить загрузить
menu-decisions = Решения
search-words-menu-decisions = решили решено принятые реестр
menu-messages = Сообщения
menu-meetings = Собрания
search-words-menu-meetings = список
menu-tasks = Мои задачи
search-words-menu-tasks = задания поручения дела что мне нам от меня нас нужно надо делать сделать требуется ждут
menu-ballots = Голосования
search-words-menu-ballots =
    голос голосовать проголосовать переголосовать изменить бюллетень заочное итоги результаты выборы победил второй тур
    закончилось заканчивается срок числа
menu-roadmap = Дорожная карта
search-words-menu-roadmap = план вехи мероприятия сроки кластера график диаграмма Ганта
menu-documents = Документы

role-stranger = ещё без согласия
role-person = пока без организации
role-applicant = заявитель
role-representative = представитель участника
role-observer = представитель наблюдателя
role-organiser = организатор
role-guest = участник собрания
role-former = { $name } больше не участвует в кластере

# Command descriptions: up to 60 characters, no full stop.
command-menu = открыть меню
command-help = как здесь всё устроено
command-language = выбрать язык (language)
command-cancel = прервать ответы, черновик сохранится
command-mydata = что обо мне хранится, файлом
command-forget = отозвать согласие и стереть мои данные
command-organisation = моя организация
command-announce = написать объявление участникам
command-applications = заявки, которые ждут решения
command-organisers = организаторы кластера
command-participants = участники кластера
command-meetings = собрания кластера
command-poll = быстрый опрос участников
command-ballot = начать опрос или голосование
command-desk = всё, что ждёт меня
command-ballots = голосования и опросы
command-roadmap = дорожная карта кластера

menu-preferences = Настройки
help-title = Как здесь всё устроено
shortcut-announce = Объявить
shortcut-meeting = Созвать собрание
shortcut-milestone = Отметить выполнение
