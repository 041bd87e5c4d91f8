"""The words in lists of participants: column headings, and what people write in cells.

All are in lower case unless said otherwise. Column keys are those of `COLUMNS` in
`bot.features.people.sheet_columns`.
"""

from __future__ import annotations

# Headings, without punctuation: "E-mail" is "e mail".


NAME_HEADING_WORDS = "наименование|название|name"
"""A pattern for the words that mean the name of a thing, not of a person."""
NAME_PART_HEADINGS = (
    "фамилия|имя|отчество|(?:first|given|middle|last|family) name|surname|patronymic"
)
"""A pattern for the parts of a person's name: surname, given name, patronymic."""
ORGANISATION_HEADINGS = "(organi[sz]ation|company|institution|affiliation)( name)?"
"""A pattern for the English headings beside which "Name" means the person's name."""
OTHER_THINGS_IN_HEADINGS = (
    # Statistical codes; region, district, town, settlement, municipality, country.
    r"ок(?:тмо|ато|вэд|опф|фс|огу)|регион|субъекта? рф|район|город|населенн|муниципальн|стран[аы]"
    r"|ok(?:tmo|ato|ved|opf|fs|ogu)|opf|region|district|city|town|country|industry"
)
"""A pattern for the starts of words that make "name" in a heading the name of something else."""
OTHER_ORGANISATIONS_IN_HEADINGS = "банк|головн|материнск|учредител|bank|parent|founder"
"""A pattern for the starts of bank, head (office), parent (company) and founder."""
PARTICIPANT_IN_HEADINGS = (
    # Organisation, enterprise, company, participant, institution, legal entity, place of work.
    r"организаци|предприяти|компани|участник|учреждени|юр(?:идическ\w+)? ?лиц|\bюл\b|место работы"
    r"|company|\borg|employer|entity"
)
"""A pattern for the words of a heading that speak of the participant itself."""
JOB_TITLE_HEADINGS = ("директор", "director", "ceo")
"""The headings that are just as likely to be a value in the column of positions."""

STATUS_HEADINGS = (
    # "(Current) status", "state", "type", "kind", "form" or "category" of a participant, of
    # membership or in the cluster; "membership"; "right to vote", "votes", "voting".
    r"(?:текущий )?(?:статус|состояние)(?: (?:участ|член|организаци|компани|предприяти)\w*)?"
    r"(?: (?:в )?кластер[ае])?|(?:тип|вид|форма|категория) (?:участия|членства)"
    r"|(?:членство|участие)(?: в кластере)?|(?:право голоса|голосует|голосование)(?: .*)?"
    r"|(?:(?:current|member|membership|participant|participation|voting) )?status"
    r"|membership(?: type| category| class| level)?|(?:type|class) of membership|votes|voting"
    r"|voting (?:rights?|member)(?: .*)?|right to vote"
)
"""A pattern for the whole headings of a column of statuses, whatever words stand in it."""

# Cells

STATUS_WORDS = (
    # Observer; with or without a vote, (does not) vote, advisory vote; associate or honorary
    # member, former member, candidate for membership.
    r"наблюдател(?:ь|и|я|ей|ем)|(?:без|с) (?:прав\w+ )?голос\w+|(?:не )?голосу[ею]т"
    r"|(?:с )?(?:правом )?совещательн\w+ голос\w*"
    r"|(?:ассоциированн|поч[её]тн|бывш)\w+ (?:член|участник)\w*|кандидаты? в (?:члены|участники)"
    # Expelled, dropped out, left, suspended, wound up; the date of expulsion or of leaving.
    r"|исключ[её]н(?:[аоы]|ные)?|выбы(?:л[аои]?|вшие)|выш(?:ел|л[аои])"
    r"|(?:членство )?приостановлен\w*|ликвидирован\w*|дата (?:исключения|выхода|выбытия)"
    # Paused; "candidate" alone, unlike the degree «кандидат наук».
    r"|на паузе|on hold|(?:кандидаты?|candidates?|applicants?)(?! ?[\w.-]+\w)"
    # Reserve, waiting list.
    r"|(?:резерв|лист ожидания|waiting list)$"
    r"|observers?|non-?voting|no vote|with(?:out)? a vote|(?:associate|honorary|former) members?"
    r"|resigned|expelled|suspended|withdrawn|lapsed|inactive|dissolved|(?:former|left)$"
)
"""A pattern for the words that speak of an organisation's vote or membership wherever they are."""
MEMBER_WORDS = "(?:участник|член)(?: кластера)?|participant|(?:full |voting )?member"
"""A pattern for the words that are a status only if they stand alone: "participant", "member"."""
ADJECTIVE_ENDING = "[ыио]й"
"""A pattern for the last two letters of a masculine adjective."""
OTHER_ADJECTIVE_ENDINGS = "[ая]я|[оеыи]е"
"""The same for a feminine, neuter or plural one."""
WORDS_BEFORE_STATE = "в|на|не|без|под|пока"
"""In, on, not, without, under, "for now": they begin «в резерве» and «на рассмотрении»."""
QUALIFIED_MEMBERS = r"\w (?:участники|члены|партн[её]ры|members|partners)\b"
"""A pattern for members of some kind, such as «потенциальные участники» (prospective ones)."""

VOTING_SYNONYMS = (
    *("да", "голосует", "голосующий", "участник", "участник кластера", "член", "член кластера"),
    *("yes", "votes", "voting", "participant", "member", "full member", "voting member"),
)
"""What people write for an organisation that votes: "yes", "votes", "participant", "member"."""
OBSERVING_SYNONYMS = (
    *("нет", "без права голоса", "без голоса", "не голосует", "наблюдает"),
    *("no", "without a vote", "non-voting", "observes"),
)
"""What they write for an observer: "no", "without a vote", "does not vote", "observes"."""
CORE_MANUFACTURER_SYNONYMS = ("ядро", "производитель", "core", "manufacturer")
MAIN_REPRESENTATIVE_SYNONYMS = ("основной", "главный", "главный представитель", "main")
"""Two words for "main", and "main representative"."""
CONTACT_SYNONYMS = ("контакт", "contact")

YES_OR_NO = "да|нет|yes|no"
RUSSIAN_NO = "нет"
"""The word "no", which also stands for "there is none" in a column of any kind."""

PLACEHOLDERS = (
    # Dashes; "n/a"; "no", "no data"; "not specified", "not appointed", "unknown".
    r"[-–—?]*|н/д|n/a|нет( данных| сведений| информации)?|не ?(указан|назначен|известн)[аоы]?"
    # "Absent", "being clarified", "vacancy".
    r"|отсутствует|уточняется|вакансия|vacant|none|unknown|no data|not specified"
    # "Contact person", written in place of a name.
    r"|контактное лицо|contact person"
)
"""A pattern for the cells that stand for no value."""

FORMULA_ERRORS = r"#[A-ZА-Я/0]{3,}[!?]?|(?:Err|Ошибка):[0-9]{3}"
"""A pattern for a failed formula, in its own case: "#REF!", «#Н/Д» (N/A), «Ошибка:502» (error)."""
TOTAL_LABELS = (
    # "In total", "in all"; alone in its cell, "(grand) total", "sum" or "average".
    r"(итого|всего)\b|((общий )?итог|сумма|среднее|в среднем|sum|average)$"
    r"|(grand |sub ?)?total[\d ]*$"
)
"""A pattern for the start of a row of totals."""

# Headings of the columns that staff keep as their own. These are alternatives for regular
# expressions, to be put into a group.

OWN_COLUMN_MARKS = "свой столбец|own column"
"""The message `sheet-own-column` in every language."""
ROW_NUMBER_HEADINGS = "|(?:(?:n|no|nr|номер) )?(?:п ?п|по порядку)|n|no|nr|row(?: no| number)?"
"""Whole headings, without punctuation, of the rows' numbers: «№ п/п». Of «№», nothing is left."""
WORDS_BEFORE_YEAR = "за|в|на|по итогам|for|in|fy"
"""For, in, as of, "by the results of"; financial year."""
WORDS_AFTER_YEAR = "год[ау]?|г"
"""The word "year" and its abbreviation."""
WORDS_BEFORE_OTHER_YEAR = "с|до|к|после|since|until|by|before|after"
"""Since, until, by, after: the values under such a heading are not those of that year."""
WORDS_BEFORE_UNIT = "в|in"
NOT_A_UNIT = "к "
"""The preposition "to", which is spelled like the slang for a thousand."""
ABBREVIATED_UNITS = "чел|шт|ед"
"""People, pieces, units."""
MEASURES = (
    # Square, cubic; metres, kilometres, hectares, kilograms, tonnes, litres; kW, MW.
    r"кв|куб|м[23²³]?|км|га|кг|т|тонн\w*|л|квт|мвт|sq|m[23²³]?|km|ha|kg|t|tonnes?|tons?|kwh?|mwh?"
    # Hours, days, months, years, places, points; yuan, tenge.
    r"|ч|час(?:ов|ы)?|дн(?:ей|и)?|мес(?:яцев)?|лет|мест|балл(?:ов|ы)|hours|days|months|years|points"
    r"|юан\w+|тенге|cny|yuan|kzt|byn|chf|fte"
)
"""The units that a heading may name, besides those of `vocabulary.quantities`."""
IDENTIFIER_WORDS = (
    # Statistical, tax and bank codes; postcode, code, number, account (and two abbreviations).
    r"ок(?:вэд|по|тмо|ато|опф|фс|огу|пд)\d?|инн|кпп|огрн(?:ип)?|бик|снилс|индекс$|почтовый|код\w?"
    r"|номер|счет|р с|к с|телефон\w?|тел|факс|дата|паспорт"
    r"|ok(?:ved|po|tmo)|inn|bic|iban|post ?code|zip|code|id|no|number$|account|(?:tele)?phone|fax"
    r"|date"
)
"""Words, without punctuation, that make the digits under a heading a text."""
AMOUNT_WORDS = "сумм|количеств|кол во|число|расход|остат|amount|number of|no of|cost|balance"
"""The starts of sum, quantity, number, expenses and balance, which overrule IDENTIFIER_WORDS."""
YEAR_HEADING_WORDS = "год|с|основан\\w*|year|since|founded"
"""Year, since, founded. Years under such a heading are not added up."""

# Lines of a pasted list. These are alternatives for regular expressions, to be put into a group.

LIST_TITLE_WORDS = "список|реестр|перечень|участники|list of"
"""The first word of a title: list, register, index, participants."""
SUBHEADINGS = (
    # "Section", "category".
    r"секция|раздел|категория|section|category"
    # Plural adjectives, "IT" or "research institutes and", and then one of the nouns below.
    r"|(?:\w+[ыи]е,? (?:и )?|\w+о-|ит-|нии(?: и|,) ){0,4}"
    # Enterprises, organisations, institutions, companies, manufacturers, suppliers, participants,
    # members, partners, residents, entities, bodies, observers.
    r"(?:предприятия|организации|учреждения|компании|производители|поставщики|участники|члены"
    r"|партн[её]ры|резиденты|субъекты|органы|наблюдатели"
    # Universities, institutes, plants, clinics, hospitals, centres, banks; science, business,
    # others.
    r"|вузы|университеты|институты|заводы|клиники|больницы|центры|банки|наука|бизнес$|прочие$)"
    r"|(?:(?:industrial|research|other|associate|full|new|it) )?(?:manufacturers|suppliers|members"
    r"|partners|companies|universities|institutes|institutions|organi[sz]ations|hospitals|others)"
)
"""A pattern for the first words of a subheading, which names a group of participants."""
DITTO_WORDS = "то ?же|та же|тот же|он[аи]? же|(?:the )?same(?: as above)?|as above|ditto"
"""A pattern for "the same", written in place of what the row above has."""
DITTO_MARKS = r"""[-–—]+ ?[/"«»„“”'〃]{1,2} ?[-–—]+|〃"""
"""A pattern for the signs that mean the same, such as «—//—»."""
HEAD_WORDS = "руководител|директор|director"
"""A pattern for "head" and "director", in any grammatical case."""

UNCONFIRMED_MARK = r"\s\((?:не\sподтверждена|not\sconfirmed)\)"
"""A pattern for what the export of participants writes after an address that nobody has proved."""

# Accountant, secretary, reception, assistant, deputy, department, service, fax.
OTHER_OWNERS_OF_CONTACTS = (
    r"бухгалт|секретар|при[её]мн|помощни|заместител|\bзам\b|отдел|служб|факс"
    r"|account|secretar|reception|assistant|deputy|department|sales|support|fax"
)
"""Words by which a heading says that its telephones or addresses are not the listed person's."""
