// The page's Russian and English texts, and date and number formatting.

const MESSAGES = {
  sandbox: ["Песочница", "Sandbox"],
  demo: ["демонстрация", "demo"],
  guide: ["С чего начать", "Where to begin"],
  guide_title: ["Попробуйте Вече", "Try Veche"],
  guide_text: ["Вече ведёт кластер от первой заявки до учреждения: в Telegram, на сайте и по почте. Здесь всё настоящее, кроме людей и организаций, а Telegram заменяет эта страница.", "Veche takes a cluster from its first application to its founding: in Telegram, on the website and by email. Everything here is real except the people and organisations, and this page stands in for Telegram."],
  try_join: ["Зарегистрировать организацию", "Register an organisation"],
  try_join_text: ["Вы пришли в кластер впервые и подаёте заявку от своей компании.", "You are new to the cluster, and apply for your company."],
  try_meet: ["Созвать собрание", "Call a meeting"],
  try_meet_text: ["Вы — секретарь. Укажите день и повестку, а приглашения разошлёт бот.", "You are the secretary. Give the day and the agenda, and the bot invites everybody."],
  try_vote: ["Выбрать правовую форму", "Vote on the legal form"],
  try_vote_text: ["Вы — директор. Голосование идёт, и кластер ждёт вашего голоса.", "You are a director. The ballot is open, and the cluster needs your vote."],
  try_milestone: ["Выполнить мероприятие", "Reach a milestone"],
  try_milestone_text: ["Вы — секретарь. Отметьте шаг дорожной карты, и о нём узнают все участники.", "You are the secretary. Close a step of the road map, and all participants hear of it."],
  in_chat: ["В чате", "In the chat"],
  on_site: ["На сайте", "On the website"],
  see_outcome: ["Посмотреть, что получит участник", "See what a member gets"],
  close_ballot: ["Перейти к итогам?", "Skip to the result?"],
  close_ballot_text: ["Переведём часы на конец голосования. После этого проголосовать будет нельзя.", "The clock moves to the end of the ballot. After that, nobody can vote."],
  guide_more: ["Что ещё посмотреть", "More to see"],
  try_group: ["Ответить прямо в группе", "Answer right in the group"],
  try_front_page: ["Сайт глазами посетителя", "The website as a visitor"],
  try_set_up: ["Настроить кластер", "Set up the cluster"],
  try_set_up_text: ["Вы — первый организатор.", "You are the first organiser."],
  tip_sample: ["Для пробы: ", "You can use: "],
  tip_reviewer: ["Заявку получит ", "The application goes to "],
  tip_when_done: ["Когда закончите: ", "When you are done: "],
  tip_group: ["Нажмите кнопку на карточке. В группе есть все люди из списка, даже посторонний.", "Press a button on a card. Everybody in the list of people is in this group, even an outsider."],
  other_demo: ["Этот кластер говорит по-английски.", "This demo cluster speaks Russian."],
  demo_ru: ["Открыть демо на русском", "Open the Russian demo"],
  demo_en: ["Открыть демо на английском", "Open the English demo"],
  guide_tabs: ["Стать можно любым человеком из списка: имя открывает его чат, а глобус — сайт.", "You can be anybody in the list of people: the name opens their chat, and the globe the website."],
  guide_drawer: ["Справа вверху — пульт: перевести часы, заблокировать бота, устроить сбой, начать заново.", "The controls at the top right move the clock, block the bot, cause faults and start over."],
  setting: ["Готовим демонстрацию…", "Preparing the demo…"],
  setting_text: ["Участники вступают в кластер и голосуют. Обычно это занимает меньше минуты.", "Participants are joining the cluster and voting. This usually takes less than a minute."],
  skip: ["К полю сообщения", "To the message field"],
  people: ["Люди", "People"],
  search: ["Поиск", "Search"],
  nobody: ["Никого не нашлось", "Nobody found"],
  new_person: ["Новый человек", "New person"],
  new_group: ["Новая группа", "New group"],
  add_to_group: ["Добавить бота в группу", "Add the bot to a group"],
  group: ["Группа", "Group"],
  no_channels: ["В песочнице нет каналов, только группы.", "The sandbox has groups, but no channels."],
  to_chat: ["Закрыть список", "Close the list"],
  site: ["Сайт", "Website"],
  own_site: ["Сайт от имени этого человека", "Website as this person"],
  own_mail: ["Почта этого человека", "This person's mailbox"],
  drawer: ["Пульт демонстрации", "Demo controls"],
  close: ["Закрыть", "Close"],
  offline: ["Нет связи с песочницей. Переподключаюсь…", "The sandbox is not responding. Reconnecting…"],
  messages: ["Сообщения", "Messages"],
  earlier: ["Показать более ранние", "Show earlier"],
  empty: ["Здесь пока пусто. Начните разговор с ботом.", "Nothing here yet. Start a chat with the bot."],
  empty_group: ["В группе пока тихо.", "The group is quiet so far."],
  to_end: ["К последнему сообщению", "To the latest message"],
  cancel: ["Отмена", "Cancel"],
  ok: ["Хорошо", "OK"],
  commands: ["Команды бота", "Bot commands"],
  menu: ["Меню", "Menu"],
  no_commands: ["Бот ещё не назвал команд", "The bot has no commands yet"],
  attach: ["Прикрепить", "Attach"],
  message: ["Сообщение", "Message"],
  send: ["Отправить", "Send"],
  file: ["Файл", "File"],
  photo: ["Фотография", "Photo"],
  unfold: ["Развернуть цитату", "Expand the quotation"],
  own_contact: ["Мой контакт", "My contact"],
  other_contact: ["Чужой контакт", "Somebody else's contact"],
  sticker: ["Стикер", "Sticker"],
  voice: ["Голосовое", "Voice message"],
  location: ["Место на карте", "Location"],
  rich: ["Текст с оформлением", "Rich message"],
  other: ["Сообщение", "Message"],
  contact: ["Контакт", "Contact"],
  start: ["Начать", "Start"],
  start_with: ["Начать по ссылке", "Start from the link"],
  restart: ["Разблокировать бота", "Unblock the bot"],
  gone: ["Аккаунт удалён", "The account is deleted"],
  bot: ["бот · вы —", "bot · you are"],
  you: ["вы —", "you are"],
  typing: ["печатает…", "typing…"],
  members: ["участники: ", "members: "],
  blocked: ["бот заблокирован", "bot blocked"],
  unread: ["непрочитано", "unread"],
  silent: ["Пришло без звука", "Arrived without a sound"],
  edited: ["изменено", "edited"],
  deleted: ["удалено", "deleted"],
  reply: ["Ответить", "Reply"],
  edit: ["Изменить", "Edit"],
  today: ["Сегодня", "Today"],
  phone: ["Номер телефона", "Phone number"],
  share_title: ["Отправить номер телефона?", "Share the phone number?"],
  share_text: ["Бот увидит номер и имя.", "The bot will see the number and the name."],
  share: ["Отправить", "Share"],
  whose: ["Чей контакт", "Whose contact"],
  send_file: ["Отправить файл", "Send a file"],
  caption: ["Подпись", "Caption"],
  too_large: ["Файл больше 20 МБ: Telegram не отдаст его боту.", "The file is over 20 MB: Telegram would not give it to the bot."],
  first_name: ["Имя", "First name"],
  last_name: ["Фамилия", "Last name"],
  username: ["Имя пользователя (без @)", "Username (without @)"],
  language: ["Язык Telegram", "Telegram language"],
  create: ["Создать", "Create"],
  title: ["Название", "Title"],
  clock: ["Часы", "Clock"],
  ahead: ["впереди настоящего на", "ahead of real time by"],
  real_time: ["настоящее время", "real time"],
  hour: ["+1 час", "+1 hour"],
  day: ["+1 день", "+1 day"],
  week: ["+1 неделя", "+1 week"],
  person: ["Этот человек", "This person"],
  block: ["Заблокировать бота", "Block the bot"],
  unblock: ["Разблокировать бота", "Unblock the bot"],
  deactivate: ["Удалить аккаунт", "Delete the account"],
  deactivate_text: ["Бот больше не сможет писать этому человеку. Вернуть аккаунт нельзя.", "The bot can never write to this person again. There is no way back."],
  transcript: ["Переписка текстом", "Transcript as text"],
  faults: ["Сбои", "Faults"],
  faults_text: ["Испортить ближайшие вызовы бота.", "Make the bot's next API calls fail."],
  kind: ["Что случится", "What happens"],
  method: ["Метод (пусто: любой)", "Method (empty: any)"],
  whom: ["Чат", "Chat"],
  any_chat: ["любой", "any"],
  this_chat: ["только этот", "this one only"],
  times: ["Сколько раз", "How many times"],
  seconds: ["Секунд", "Seconds"],
  add: ["Добавить", "Add"],
  clear: ["Убрать все", "Remove all"],
  no_faults: ["Сбоев нет", "No faults"],
  pacing: ["Пределы скорости Telegram", "Telegram's rate limits"],
  fault_429: ["429: слишком часто", "429: too many requests"],
  fault_403: ["403: бот заблокирован", "403: bot was blocked"],
  fault_400: ["400: чат не найден", "400: chat not found"],
  fault_500: ["500: ошибка сервера", "500: server error"],
  fault_slow: ["медленный ответ", "slow response"],
  fault_drop: ["обрыв: ничего не сделано", "dropped: nothing done"],
  fault_lost: ["сделано, но ответ потерян", "done, but the response is lost"],
  log: ["Журнал вызовов", "Call log"],
  no_log: ["Вызовов ещё не было", "No calls yet"],
  reset: ["Начать заново", "Start over"],
  reset_title: ["Начать демонстрацию заново?", "Start the demo over?"],
  reset_text: ["Все переписки, заявки и сдвиги часов исчезнут.", "All chats, applications and clock changes will be lost."],
  failed: ["Не получилось: ", "It did not work: "],
};

let language = "ru";
let zone = "UTC";

export const currentLanguage = () => language;
export const translate = (key) => MESSAGES[key][language === "ru" ? 0 : 1];
export const setZone = (name) => { zone = name; };

export function setLanguage(name) {
  language = name === "en" ? "en" : "ru";
  document.documentElement.lang = language;
  for (const element of document.querySelectorAll("[data-text]")) element.textContent = translate(element.dataset.text);
  for (const element of document.querySelectorAll("[data-label]")) {
    element.setAttribute("aria-label", translate(element.dataset.label));
    if (element.matches("button")) element.title = translate(element.dataset.label);
  }
  for (const element of document.querySelectorAll("[data-hint]")) element.placeholder = translate(element.dataset.hint);
}

const formatDate = (date, options) => new Intl.DateTimeFormat(language === "ru" ? "ru" : "en-GB", { timeZone: zone, ...options }).format(date);
export const time = (date) => formatDate(date, { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });
export const day = (date) => formatDate(date, { weekday: "short", day: "numeric", month: "long", year: "numeric" });
export const formatDateTime = (date) => `${day(date)}, ${formatDate(date, { timeStyle: "medium", hourCycle: "h23" })}`;
const SIZES = [[1, "byte"], [1e3, "kilobyte"], [1e6, "megabyte"]];
export const size = (bytes) => {
  const [unit, name] = SIZES.findLast(([threshold]) => bytes >= threshold) ?? SIZES[0];
  return new Intl.NumberFormat(language, { style: "unit", unit: name, maximumFractionDigits: 1 }).format(bytes / unit);
};
export const formatDuration = (seconds) => {
  const unit = seconds % 86400 ? ["hour", 3600] : ["day", 86400];
  return new Intl.NumberFormat(language, { style: "unit", unit: unit[0], unitDisplay: "long", maximumFractionDigits: 1 }).format(seconds / unit[1]);
};
