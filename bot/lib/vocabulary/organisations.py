"""The words in the names and details of organisations: legal forms, and labels such as «ИНН».

Russia identifies an organisation by three numbers: the taxpayer number (ИНН, INN), the state
registration number (ОГРН, OGRN) and the tax registration reason code (КПП, KPP).
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

# Legal forms


@dataclass(frozen=True)
class LegalFormName:
    """The abbreviated and the full spelling of a legal form."""

    id: str
    """The stored id of the legal form; "" if the spelling does not determine it."""
    abbreviation: str
    full_name: str


_STATE = "государственное"  # "state"
_EDUCATIONAL = "образовательное учреждение"  # "educational institution"

# Companies: limited liability; public, non-public, closed, open and plain joint-stock; and an
# individual entrepreneur.
_COMPANY_FORMS = (
    LegalFormName("ooo", "ООО", "Общество с ограниченной ответственностью"),
    LegalFormName("pao", "ПАО", "Публичное акционерное общество"),
    LegalFormName("nao", "НАО", "Непубличное акционерное общество"),
    LegalFormName("nao", "ЗАО", "Закрытое акционерное общество"),
    LegalFormName("", "ОАО", "Открытое акционерное общество"),
    LegalFormName("nao", "АО", "Акционерное общество"),
    LegalFormName("ip", "ИП", "Индивидуальный предприниматель"),
    LegalFormName("ooo", "LLC", "Limited Liability Company"),
    LegalFormName("pao", "PJSC", "Public Joint Stock Company"),
    LegalFormName("nao", "JSC", "Joint Stock Company"),
)
_INSTITUTION_FORMS = (
    # Federal institutions: for research, for higher and other education; autonomous and budgetary
    # ones; and a federal unitary enterprise.
    LegalFormName("fgbnu", "ФГБНУ", f"Федеральное {_STATE} бюджетное научное учреждение"),
    LegalFormName(
        "fgbou", "ФГБОУ ВО", f"Федеральное {_STATE} бюджетное {_EDUCATIONAL} высшего образования"
    ),
    LegalFormName("fgbou", "ФГБОУ", f"Федеральное {_STATE} бюджетное {_EDUCATIONAL}"),
    LegalFormName(
        "other", "ФГАОУ ВО", f"Федеральное {_STATE} автономное {_EDUCATIONAL} высшего образования"
    ),
    LegalFormName("other", "ФГАОУ", f"Федеральное {_STATE} автономное {_EDUCATIONAL}"),
    LegalFormName("other", "ФГАУ", f"Федеральное {_STATE} автономное учреждение"),
    LegalFormName("fgbu", "ФГБУН", f"Федеральное {_STATE} бюджетное учреждение науки"),
    LegalFormName("fgbu", "ФГБУ", f"Федеральное {_STATE} бюджетное учреждение"),
    LegalFormName("other", "ФГУП", f"Федеральное {_STATE} унитарное предприятие"),
    # Regional ones: for health care, for vocational education; autonomous and budgetary ones; and
    # a unitary enterprise.
    LegalFormName("gbuz", "ГБУЗ", f"{_STATE} бюджетное учреждение здравоохранения"),
    LegalFormName("other", "ГАУЗ", f"{_STATE} автономное учреждение здравоохранения"),
    LegalFormName("gapou", "ГАПОУ", f"{_STATE} автономное профессиональное {_EDUCATIONAL}"),
    LegalFormName("other", "ГБПОУ", f"{_STATE} бюджетное профессиональное {_EDUCATIONAL}"),
    LegalFormName("gau", "ГАУ", f"{_STATE} автономное учреждение"),
    LegalFormName("other", "ГБУ", f"{_STATE} бюджетное учреждение"),
    LegalFormName("other", "ГУП", f"{_STATE} унитарное предприятие"),
    # Municipal ones: a unitary enterprise, a budgetary and an autonomous institution.
    LegalFormName("other", "МУП", "Муниципальное унитарное предприятие"),
    LegalFormName("other", "МБУ", "Муниципальное бюджетное учреждение"),
    LegalFormName("other", "МАУ", "Муниципальное автономное учреждение"),
)
_OTHER_FORMS = (
    # An autonomous non-profit organisation and a non-profit partnership.
    LegalFormName("ano", "АНО", "Автономная некоммерческая организация"),
    LegalFormName("other", "НП", "Некоммерческое партнёрство"),
    # Associations of gardeners, of home owners and of property owners.
    LegalFormName("other", "СНТ", "Садоводческое некоммерческое товарищество"),
    LegalFormName("other", "ТСЖ", "Товарищество собственников жилья"),
    LegalFormName("other", "ТСН", "Товарищество собственников недвижимости"),
    # An association, a union and a foundation.
    LegalFormName("association", "Ассоциация", "Ассоциация"),
    LegalFormName("association", "Союз", "Союз"),
    LegalFormName("fund", "Фонд", "Фонд"),
)
# A ministry, a department, a government, an administration and a mayor's office.
_AUTHORITY_WORDS = (
    "Министерство",
    "Департамент",
    "Правительство",
    "Администрация",
    "Мэрия",
    "Ministry",
    "Government of",
    "City Hall",
)
_AUTHORITY_FORMS = tuple(LegalFormName("authority", word, word) for word in _AUTHORITY_WORDS)

OTHER_AUTHORITIES = (
    # Ministries and departments by their short names: of health, industry, education and so on.
    r"(?:\w+(?:ский|ной) )?(?:мин|деп)(?:здрав|пром|обр|науки|просвещ|эконом|эк\b"
    r"|фин|цифр|комсвяз|связи|труд|соц"
    r"|сельхоз|строй|транс|энерго|природ|культ|спорт|юст|инвест|имущ|жкх|регион|востокразв)\w*"
    r"|мин-во|мин\.|адм\."
    # Federal services by their short names, and their regional offices.
    r"|(?:управление )?(?:рос\w+надзора?|росстандарта?|роспатента?|росстата?|росреестра?)"
    r"|(?-i:У?ФНС|ИФНС|У?ФАС|ФМБА|МЧС|МВД|МИД)"
    # A federal service or agency; a committee or directorate "for" something or "of" a subject.
    r"|федеральн(?:ая служба|ое(?: [\w-]+)? агентство)|управление федеральной"
    r"|(?:государственный )?(?:комитет|управление) (?:по|экономи\w+|здравоохранения|образования"
    r"|промышленности|науки)|госкомитет"
    # A legislature, a council of deputies, a governor's office, a prefecture.
    r"|законодательное собрание|заксобрание|совет депутатов|(?:\w+ )?(?:городская|областная) дума"
    r"|аппарат (?:губернатора|правительства|полномочного)|префектура"
    r"|department (?:of|for)|(?:\w+ ){0,2}(?:city|county) council|mayor[’']s office"
)
"""A pattern for the start of an authority's name that has none of the words above."""

LEGAL_FORM_NAMES = (*_COMPANY_FORMS, *_INSTITUTION_FORMS, *_OTHER_FORMS, *_AUTHORITY_FORMS)
"""All known spellings. They are tried in this order, so one comes before any that begins it."""

FOREIGN_LEGAL_FORMS = "Ltd|Inc|GmbH|Corp|PLC|LLP"
"""A pattern for the abbreviations that end the names of foreign companies."""
FORMS_AFTER_COMMA = (
    rf"(?i:{FOREIGN_LEGAL_FORMS}|Limited|Incorporated|Corporation|L\.L\.[CP]|[OC]JSC|Pty|Pte)"
    r"|Co|L\.?P|P\.?C|PLLC|S\.?A\.?[SU]?|S\.?L|S\.?[pP]\.?A|S\.?[rR]\.?[lL]|SARL|[BN]\.?V"
    r"|AG|KG|SE|AB|A/?S|Oy|s\.r\.o|ТОО|ОДО|ЧУП|УП"
)
"""A pattern for the legal forms in "Acme, S.A.". Without the comma many could be initials."""

# Comparing names, which are in lower case by then

COMMON_FORM_ABBREVIATIONS = frozenset(
    "ооо ао пао нао зао оао ип ано фгбу фгбну фгбоу гбуз гау гапоу llc jsc".split()  # noqa: SIM905
)
"""The abbreviations of LEGAL_FORM_NAMES that are set aside when two names are compared."""

ABBREVIATION_BY_SPELT_OUT_FORM = {
    "общество с ограниченной ответственностью": "ооо",
    "публичное акционерное общество": "пао",
    "непубличное акционерное общество": "нао",
    "закрытое акционерное общество": "зао",
    "открытое акционерное общество": "оао",
    "акционерное общество": "ао",
    "индивидуальный предприниматель": "ип",
    "автономная некоммерческая организация": "ано",
}
"""The full spellings of the Russian companies above, and of an autonomous non-profit."""

EQUIVALENT_FORMS = {
    "ooo": "ооо",  # typed in Latin letters
    "llc": "ооо",
    "пао": "ао",
    "нао": "ао",
    "зао": "ао",
    "оао": "ао",
    "jsc": "ао",
}
"""The abbreviations that count as another one. A joint-stock company may have changed its kind."""

NAME_PREFIXES = frozenset(
    # Research and production association (enterprise, firm, company, centre); production
    # association (company, and commercial firm); group of companies; trading house; company, firm.
    "нпо нпп нпф нпк нпц пк пкф гк тд компания фирма холдинг корпорация"  # noqa: SIM905
    " company co group holding corporation ltd limited inc gmbh corp plc llp".split()
)
"""The words that people add to a name or leave out, as they do its legal form."""
SPELT_OUT_NAME_PREFIXES = (
    r"научно производственн\w+ \w+|производственн\w+ (?:объединение|компания)"
    "|группа компаний|торговый дом"
)
"""A pattern for the full spellings of NAME_PREFIXES."""
LINKING_WORDS = frozenset("и по в на при для им имени of the and for".split())  # noqa: SIM905
"""And, for, in, at, named after: the words that an abbreviation usually leaves out."""
KINDS = frozenset(
    # Plant, factory, institute, university, academy, centre, clinic, hospital, laboratory, college,
    # bank, ministry, administration; the Academy of Sciences, Russia and Novosibirsk Region.
    "завод фабрика институт университет академия центр клиника больница лаборатория"  # noqa: SIM905
    " колледж банк министерство администрация ран россии нсо"
    " plant factory institute university centre center clinic hospital laboratory bank".split()
)
"""The words that many names contain, and that are no name by themselves."""
WORD_BY_SIGN = {"+": "plus", "плюс": "plus", "&": "and"}
"""The signs that are a part of a name, and the Russian "plus", with the words they count as."""
COMMON_NAME_WORDS = (
    # State, federal, national, regional, municipal, of a town or district, clinical; a region.
    r"(?:государственн|федеральн|национальн|областн|краев|региональн|муниципальн|городск|районн"
    r"|клиническ)\w{2,3}|гос|област[ьи]|кра[йя]|город|со|state|national|federal|city|general"
    # Russia, Siberia and other large parts of it.
    r"|росси\w+|рф|сибир\w+|урал(?:ьск\w+)?|алтай\w*|байкал|волга|север|юг|восток|запад|евразия"
    r"|russian?|siberian?|urals?|north|south|east|west|europe|british|american"
    # Towns, in any case and as adjectives, and those that universities are named after.
    r"|\w{2,}(?:бирск|омск|ярск|утск|бург|град)\w{0,3}|[то]{1,2}мск\w{0,3}|москв\w|московск\w+"
    r"|oxford|cambridge|bristol|leeds|manchester|birmingham|edinburgh|glasgow|york|chicago"
)
"""A pattern for the words that unrelated names share, besides KINDS and the names of towns."""
COMMON_NOUN_ENDINGS = "[иыйе]|ая|[ыи]х|ого|al|s"
"""A pattern for the endings of adjectives and subjects: «медицинский», «физики», "systems"."""
REGION_WORDS = frozenset(
    "область обл край район р округ республика россия region oblast district county russia".split()  # noqa: SIM905
)
"""The words that make a part of an address larger than a town."""
INSTITUTE = "институт"
MINISTRY = "министерство"
MINISTRY_SYLLABLE = "мин"
RESEARCH_INSTITUTE_INITIALS = "нии"
RESEARCH_INSTITUTE = "нии|научно исследовательский институт"
"""A pattern for "research institute", which people shorten to INSTITUTE."""
PUBLIC_MAIL_DOMAINS = (
    r"(?:gmail|googlemail|yandex|ya|mail|inbox|list|bk|internet|rambler|ngs|outlook|hotmail|live"
    r"|yahoo|icloud|me|aol|proton|protonmail|gmx|web|qq|163|ukr|tut|vk|t|example)(?:\.co)?\.\w+"
)
"""A pattern for the domains at which anybody can have an address or a page."""

# Labels in pasted company details


class Label(StrEnum):
    """The kind of value that a label introduces; NONE is free text, such as a letterhead."""

    NONE = "none"
    INN = "inn"
    INN_KPP = "inn_kpp"
    KPP = "kpp"
    OGRN = "ogrn"
    FULL_NAME = "full_name"
    SHORT_NAME = "short_name"
    LEGAL_ADDRESS = "legal_address"
    ADDRESS = "address"
    OTHER_ADDRESS = "other_address"
    HEAD = "head"
    PHONE = "phone"
    EMAIL = "email"
    BANK = "bank"
    OTHER = "other"


# "Of the organisation" (enterprise, company...), "in Russian", "according to the charter", and a
# remark in brackets.
_LABEL_SUFFIX = (
    r"(?:\s+(?:организации|предприятия|юридического\s+лица|учреждения|компании|общества|фирмы))?"
    r"(?:\s+(?:на\s+русском\s+языке|по\s+уставу|(?:в\s+соответствии|согласно)[^:\n\t]*))?"
    r"(?:\s*\([^)\n]*\))?"
)
_IN_FOREIGN_LANGUAGE = r"\s+на\s+(?:английском|иностранном)\s+языке"  # or "in English"
_ACTING = r"(?:(?:и\.\s?о\.|врио)\s*)?"  # as in "acting director"
# Deputy, assistant, financial, commercial, technical.
_NOT_THE_HEAD = r"(?:зам|пом|фин|ком|тех|deputy|financ|commercial|technical)\w{0,9}"
_NAME_WORD = r"(?:наименование|название)"  # two words for "name"

UNAMBIGUOUS_LABELS: tuple[tuple[Label, str], ...] = (
    # The bank's own numbers, address and telephone, and its identification code.
    (Label.BANK, r"(?:ИНН|КПП|ОГРН|БИК|Адрес|Телефон)\s+банка"),
    (Label.BANK, r"БИК|BIC|BIK|SWIFT(?:\s+code)?"),
    # "Bank details", and accounts: settlement, correspondent, treasury and personal.
    (Label.BANK, r"[рк]\s?/\s?сч?|[рк]/сч[её]т|(?:банковские|платёжные|платежные)\s+реквизиты"),
    (Label.BANK, r"(?:расч[её]тный|корр?(?:\.|еспондентский)?|банковский)\s*сч[её]т"),
    (Label.BANK, r"(?:единый\s+)?казначейский\s+сч[её]т|л\s?/\s?с|лицевой\s+сч[её]т"),
    (Label.BANK, r"(?:settlement|correspondent|corr\.?|bank)\s+account|bank\s+details"),
    # The three numbers. The long Russian phrase is "taxpayer identification number".
    (Label.INN_KPP, r"ИНН\s*[/\\|,и]\s*КПП|INN\s*/\s*KPP"),
    (Label.INN, r"(?:Идентификационный\s+номер\s+налогоплательщика\s*\(?)?ИНН"),
    (Label.INN, r"(?-i:INN|TIN)|(?:INN|TIN)(?=\W{0,4}[0-9]{5}| ?:)"),  # not "The Tin Box"
    (Label.INN, r"Tax(?:payer)?\s+(?:ID|identification\s+number|number)"),
    (Label.KPP, r"КПП|KPP|Tax\s+registration\s+reason\s+code"),
    (Label.OGRN, r"ОГРН(?:ИП)?|OGRN(?:IP)?|PSRN|(?:State\s+)?registration\s+number"),
    # Statistical codes.
    (Label.OTHER, r"ОК(?:ПО|ВЭД|ТМО|АТО|ОГУ|ФС|ОПФ)(?:\s*-?\s*2)?|OKPO|OKVED"),
    # "Email address".
    (Label.EMAIL, r"(?:Адрес\s+)?эл(?:ектронн(?:ая|ой)|\.)?\s*почт[аы]|E-?mail"),
    # "Acting on the basis of", which follows the head's name in a contract, and "fax".
    (Label.OTHER, r"(?:действующ\w+|действует)\s+на\s+основании|Факс|Fax"),
    # "Telephone", perhaps "of the head" or "of the organisation", and "mobile".
    (Label.PHONE, r"Тел(?:ефон(?:ы)?)?(?:\.?\s*/\s*факс)?(?:\s+(?:руководителя|организации))?"),
    (Label.PHONE, r"Phone(?:\s+number)?|Tel(?:ephone)?|Моб(?:ильный)?"),
)
"""(kind, pattern) of the words that count as labels anywhere in the text."""

AMBIGUOUS_LABELS: tuple[tuple[Label, str], ...] = (
    # "Name of the bank", perhaps "of the payee" or "of the payer".
    (
        Label.BANK,
        rf"(?:(?:полное\s+)?{_NAME_WORD}\s+)?банк(?:а)?(?:\s+(?:получател[ья]|плательщика))?",
    ),
    # "Details", "payee", "supplier", "buyer": headings, after which free text follows.
    (Label.NONE, r"реквизиты|получатель(?:\s+платежа)?|поставщик|покупатель"),
    # "Servicing bank".
    (Label.BANK, r"обслуживающий\s+банк|(?:beneficiary\s+)?bank(?:\s+name)?"),
    # The name in a foreign language.
    (
        Label.OTHER,
        rf"(?:\w+\s+)?(?:фирменное\s+)?{_NAME_WORD}(?:\s+организации)?{_IN_FOREIGN_LANGUAGE}",
    ),
    # "Abbreviated name", "short name".
    (
        Label.SHORT_NAME,
        rf"(?:сокр(?:ащ[её]нное|\.)|краткое)(?:\s+фирменное)?\s+{_NAME_WORD}{_LABEL_SUFFIX}",
    ),
    (Label.SHORT_NAME, r"(?:short|abbreviated)\s+(?:company\s+)?name"),
    # "Name", perhaps "full", "official" or "full and abbreviated".
    (
        Label.FULL_NAME,
        (
            r"(?:(?:полное|полн\.|официальное|фирменное)\s+){0,2}(?:и\s+сокращ[её]нное\s+)?"
            rf"{_NAME_WORD}{_LABEL_SUFFIX}"
        ),
    ),
    # "Organisation", "enterprise", "customer", "contractor".
    (
        Label.FULL_NAME,
        r"(?:(?:full|legal|company)\s+){1,3}name|организация|предприятие|заказчик|исполнитель",
    ),
    # "Company", and "contact person" or "representative", only before a colon.
    (Label.FULL_NAME, r"(?:компания|company|organi[sz]ation)(?=:)"),
    (Label.OTHER, r"(?:контакт(?:ное лицо)?|представитель|contact(?: person| name)?)(?=:)"),
    # "Legal address", perhaps "and actual" or "and postal"; "location"; "registered address".
    (
        Label.LEGAL_ADDRESS,
        (
            r"юр(?:идический|\.)?(?:\s*(?:/|и|,)\s*(?:фактический|почтовый))*\s*адрес"
            rf"{_LABEL_SUFFIX}(?:\s*/\s*\w+\s+адрес)?"
        ),
    ),
    (Label.LEGAL_ADDRESS, r"(?:адрес\s*)?\(?место\s*нахождени[ея]\)?|адрес\s+регистрации"),
    (Label.LEGAL_ADDRESS, r"(?:legal|registered)(?:\s+office)?\s+address"),
    # "Actual address", "postal address".
    (Label.OTHER_ADDRESS, r"(?:факт|почт)(?:ический|овый|\.)?(?:\s*[/и,]\s*\w+)?\s*адрес"),
    (Label.OTHER_ADDRESS, r"(?:postal|mailing|actual|business)\s+address"),
    # "Website", "contact person".
    (Label.OTHER, r"адрес\s+сайта|(?:официальный\s+)?сайт|web-?site|контактное\s+лицо"),
    # Directors who are not the head.
    (Label.OTHER, r"(?:зам|фин|комм?|техн?)\.\s*(?:ген\.\s*)?директора?"),
    (Label.OTHER, rf"{_NOT_THE_HEAD} (?:генерального )?(?:директора?|director)(?= ?:)"),
    # "Address".
    (Label.ADDRESS, rf"адрес{_LABEL_SUFFIX}|address"),
    # "Chief accountant", "date of...", "main kind of (activity)".
    (
        Label.OTHER,
        r"(?:(?:главный|гл\.)\s*)?бухгалтер|chief\s+accountant|дата\s+\w+|основной\s+вид",
    ),
    # "Head", perhaps "full name of the" or "position of the".
    (
        Label.HEAD,
        (
            r"(?:(?:Ф\.?\s?И\.?\s?О\.?|должность)(?:\s*(?:,|и)\s*\S+)?\s+)?руководител[ья]"
            rf"{_LABEL_SUFFIX}"
        ),
    ),
    # "General director", "executive director", "managing director".
    (Label.HEAD, rf"{_ACTING}(?:ген|исп|управляющ)[а-я]{{0,12}}[.-]?\s*дир(?:ектора?|\.|-р)?"),
    # "Director", "chief physician", "rector".
    (Label.HEAD, rf"{_ACTING}(?:директор|гл(?:ав(?:ный|ного)?)?\.?\s*врач|ректор)а?"),
    # "President", "chair of the board", "minister", "manager".
    (Label.HEAD, r"президент|пред(?:седатель|\.)(?:\s*(?:правления|совета))?|министр|управляющий"),
    (
        Label.HEAD,
        r"chief\s+executive(?:\s+officer)?|CEO|(?:(?:general|gen\.|managing)\s+)?director|head|president",
    ),
)
"""(kind, pattern) of ordinary words, which are labels only if they start a line or precede ":"."""

# Alternatives for regular expressions. Each must be put into a group before use.

INN_LABEL = "ИНН|INN|TIN|Tax ?ID"
OGRN_LABEL = "ОГРН(?:ИП)?|OGRN(?:IP)?|PSRN"
"""The ending ИП marks the number of an individual entrepreneur."""
KPP_LABEL = "КПП|KPP"
BANK = r"банка?\b|bank"
PARTY_CLAUSE_START = r"в лице|именуем\w+|hereinafter"
"""The words after a party's name in a contract: "represented by", "referred to as"."""
BEFORE_SHORT_NAME = r"далее(?: по тексту)?|сокр(?:ащ[её]нно|\.)|кратко|short name"
"""The words between a full and a short name: "hereinafter", "abbreviated", "in short"."""

# Words that say little

DEFAULT_CLUSTER_NAME = "Кластер"
"""The name of a cluster until the operator or an organiser gives it one. It means "Cluster"."""

STREET = (
    r"ул|улица|пр-к?т|просп|проспект|пер|переулок|шоссе|бульвар|наб"
    r"|\d{1,5} \w{1,40} (?:st|street|ave|avenue|rd|road)"
)
"""What marks an address: street, avenue, lane, highway, boulevard, embankment, or "5 Lenin St"."""


PLACES = (
    # A name after "town", "village", "settlement", "urban district" or "republic".
    r"(?:(?:г|гор|с|п|пос|р\.? ?п)\. ?|(?:г|пгт|город|село|пос[её]лок|рабочий пос[её]лок"
    r"|городской округ|республика|city of) ).{2,40}"
    # A name before "region", "territory", "district" or "village council".
    r"|.{2,40} (?:область|обл\.?|край|район|р-н|округ|сельсовет|region|oblast|district|county)"
    # One word with an ending that towns have, and large towns without one.
    r"|[\w-]{2,30}(?:ск|цк|бург|град|горск|sk|burg|grad)"
    r"|москва|казань|самара|уфа|пермь|тюмень|барнаул|кемерово|краснодар|воронеж|саратов|тула"
    r"|ростов(?:-на-дону)?|(?:нижний |великий )?новгород|владивосток|обь|кольцово|искитим|сочи"
    r"|тверь|рязань|пенза|калуга|ярославль|дубна|россия|moscow|london|berlin|paris|boston|russia"
)
"""A pattern for a cell that is plainly a place."""

# Typed lines. These are alternatives for regular expressions, to be put into a group.

PASTED_INN_LABEL = r"инн|\b(?:inn|tin|tax ?id|tax number)"
PASTED_KPP_AFTER_INN = "/кпп"
"""The end of the label «ИНН/КПП», after which both numbers follow."""
PASTED_OGRN_LABEL = "огрн(?:ип)?|ogrn(?:ip)?|psrn"
PASTED_KPP_LABEL = "кпп|kpp"
NAMED_AFTER = r"им\.?|имени"
"""The word "named after": the person who follows it is part of an institution's name."""
DEPARTMENTS = (
    # Reception, accounts, office, secretariat, registry, sales, management, general, website.
    "при[её]мная|бухгалтерия|офис|секретариат|канцелярия|продажи|дирекция|общий|общая|сайт"
    "|reception|accounts|office|sales|support|info|website"
)
"""A pattern for the single words beside an address that are not a person's name."""
ORGANISATION_WORDS = (
    # Plant, factory, works, institute, university, academy, college, centre, clinic, hospital,
    # laboratory, bank and park, also as the end of a word: «Сбербанк», «Технопарк».
    r"\w*(?:завод|фабрика|комбинат|институт|университет|академия|колледж|центр|клиника|больница"
    r"|лаборатория|банк|парк)"
    # Chamber, corporation, company, firm, holding, concern, association, society, agency, bureau,
    # enterprise, foundation, union, incubator, school, technical school, two kinds of hospital.
    r"|палата|корпорация|компания|фирма|холдинг|концерн|объединение|ассоциация|общество|агентство"
    r"|бюро|предприятие|фонд|союз|инкубатор|школа|техникум|госпиталь|диспансер"
    r"|plant|factory|institute|university|academy|college|centre|center|clinic|hospital|laboratory"
    r"|bank|park|chamber|corporation|company|association|society|agency|foundation|trust|school"
)
"""A pattern for the kinds of organisation, in the singular."""
BRANCH = "филиал|подразделение|branch"
"""The words "branch" and "division", which continue a name after a dash."""
TOWN_ABBREVIATION = r"г\. ?"
WORDS_BEFORE_NAME = (
    r"(?:добав(?:ь|ьте|ить)|внес(?:и|ите|ти)|включи(?:те|ть)?|запиши(?:те)?|принять|add|register)"
    r"(?:,? (?:ещ[её]|также|пожалуйста|also|please|(?-i:the))\b,?){0,3}"
    r"(?: в (?:реестр|список|кластер|участники)| организацию| компанию| участника)?"
)
"""A request to add, enter, include or accept, perhaps "to the register" or "the organisation"."""
AND_OTHERS = r"(?:и (?:др|другие|пр|т\. ?[дп])|etc|and others)\b\.?"
"""What ends a list that is not complete."""
WORDS_AFTER_NAME = (
    "просит|хочет|вступает|в (?:состав|список|реестр|кластер|участники)|пожалуйста"
    "|как(?= наблюдател| участник)"
    "|wants|would|is joining|to the|as an?|please"
)
"""The rest of such a request: "asks", "wants", "is joining", "to the list", "please"."""
