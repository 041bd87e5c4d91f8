"""The words with which people say, where a contract is asked for, that there is none.

Each pattern is searched for in a text in lower case.
"""

NO_CONTRACT_PATTERN = (
    # No, without a contract, absent; not concluded, signed, drawn up, needed or required.
    r"\b(?:нет\b|без договор|отсутств|не ?(?:заключ|подпис|оформл|нуж|треб|имеет)"
    # In the process, at the stage, being approved or signed, planned, will be, being prepared.
    r"|в процессе|в работе|[вн]а? стадии|на (?:согласовани|подписани)|согласовыва|планир|будет"
    r"|готов(?:ится|им)"
    # Being discussed, negotiations, oral, a draft of a contract.
    r"|обсужда|переговор|устн|проект договор"
    r"|no\b|none\b|not (?:yet|signed|concluded|needed|required)|unsigned|without|pending|planned"
    r"|in progress|to be|being|draft|negotiat|verbal|oral\b)"
)

CONTRACT_NUMBER_PATTERN = r"(?:№|#|\bno\b\.?)\s*\S*\d"
"""A number such as "No. 12-A", which shows that a contract exists whatever else the text says."""
