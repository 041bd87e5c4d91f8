"""Recognises the format of an uploaded file and opens the XML parts of a DOCX."""

from __future__ import annotations

import posixpath
import zlib
from io import BytesIO
from typing import Any, TypeAlias
from zipfile import BadZipFile, ZipFile

from lxml import etree

from bot.plugins.documents.word.rules import Readability

MAX_UNPACKED_BYTES = 256 * 1024**2
MAX_XML_BYTES = 48 * 1024**2
"""The limit on all parsed parts together. A hundred pages saved by Word take 1 to 5 MB."""

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
"""The namespace of Word's elements and attributes, as lxml writes it before their names."""

Element: TypeAlias = Any
"""An lxml element; the library is published without types."""

_STRICT_NAMESPACE = b"http://purl.oclc.org/ooxml/wordprocessingml/main"
_ZIP_MAGIC = b"PK\x03\x04"
_OLE_MAGIC = b"\xd0\xcf\x11\xe0"
_EXTENSIONS_WITH_SIGNATURE = (".docx", ".docm", ".odt", ".pdf")
_ZIP_ERRORS = (BadZipFile, zlib.error, EOFError, OSError, RuntimeError, ValueError)
_XML_LIMIT_ERRORS = {etree.ErrorTypes.ERR_NO_MEMORY, etree.ErrorTypes.ERR_RESOURCE_LIMIT}


class UnreadableError(Exception):
    """The file is not a DOCX that can be read; `readability` says why."""

    def __init__(self, readability: Readability) -> None:
        super().__init__(readability)
        self.readability = readability


class Package:
    """An opened DOCX file. Every method may raise `UnreadableError`."""

    def __init__(self, content: bytes, name: str) -> None:
        if not content.startswith(_ZIP_MAGIC):
            raise UnreadableError(_classify_other_file(content, name))
        self._archive = _open_archive(content)
        self._entries = {
            entry.filename.replace("\\", "/").lower(): entry for entry in self._archive.infolist()
        }
        self._xml_bytes = 0
        main_paths = self._related_paths("", "officeDocument")
        if not main_paths:
            is_open_document = "mimetype" in self._entries
            if name.lower().endswith(".docx") and not is_open_document:
                raise UnreadableError(Readability.DAMAGED)
            raise UnreadableError(Readability.OTHER_FORMAT)
        self._main_path = main_paths[0]
        if self._main_path.startswith(("xl/", "ppt/")):
            raise UnreadableError(Readability.OTHER_FORMAT)
        self.body = self._parse(self._main_path).find(f"{W}body")
        if self.body is None:
            raise UnreadableError(Readability.DAMAGED)

    def parts(self, kind: str) -> list[Element]:
        """Return the roots of the parts that the document relates to as `kind`, e.g. "styles"."""
        return [self._parse(path) for path in self._related_paths(self._main_path, kind)]

    def items(self, kind: str, tag: str) -> list[Element]:
        """Return the top-level elements with the given tag in the parts of one kind."""
        items: list[Element] = []
        for part in self.parts(kind):
            items += part.iterfind(tag)
        return items

    def _related_paths(self, source: str, kind: str) -> list[str]:
        """Return the paths, without repeats, of the parts that `source` relates to as `kind`."""
        folder, file_name = posixpath.split(source)
        relations_path = posixpath.join(folder, "_rels", f"{file_name}.rels")
        if relations_path not in self._entries:
            return []
        paths = []
        for relation in self._parse(relations_path):
            if relation.get("Type", "").endswith(f"/{kind}"):
                target = posixpath.join(folder, relation.get("Target", ""))
                paths.append(posixpath.normpath(target).lstrip("/").lower())
        return list(dict.fromkeys(paths))

    def _parse(self, path: str) -> Element:
        entry = self._entries.get(path)
        if entry is None:
            raise UnreadableError(Readability.DAMAGED)
        self._xml_bytes += entry.file_size
        if self._xml_bytes > MAX_XML_BYTES:
            raise UnreadableError(Readability.TOO_LARGE)
        xml = self._archive.read(entry).replace(_STRICT_NAMESPACE, W.strip("{}").encode())
        parser = etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True)
        try:
            root = etree.fromstring(xml, parser)
        except etree.XMLSyntaxError as error:
            is_large = error.code in _XML_LIMIT_ERRORS
            reason = Readability.TOO_LARGE if is_large else Readability.DAMAGED
            raise UnreadableError(reason) from None
        if root.getroottree().docinfo.doctype:  # ECMA-376 forbids it, and with it all entities
            raise UnreadableError(Readability.DAMAGED)
        # Content controls only wrap text; Google Docs puts one around every suggestion.
        etree.strip_elements(root, f"{W}sdtPr", f"{W}sdtEndPr")
        etree.strip_tags(root, f"{W}sdt", f"{W}sdtContent", f"{W}customXml")
        return root


def value(element: Element | None, *tags: str) -> str:
    """Return `w:val` of the descendant that the tags lead to; "" if anything is missing."""
    for tag in tags:
        if element is not None:
            element = next(element.iterchildren(W + tag), None)
    return "" if element is None else str(element.get(f"{W}val", ""))


def _open_archive(content: bytes) -> ZipFile:
    try:
        archive = ZipFile(BytesIO(content))
        if sum(entry.file_size for entry in archive.infolist()) > MAX_UNPACKED_BYTES:
            raise UnreadableError(Readability.TOO_LARGE)
        is_intact = archive.testzip() is None
    except _ZIP_ERRORS:
        is_intact = False
    if not is_intact:
        raise UnreadableError(Readability.DAMAGED)
    return archive


def _classify_other_file(content: bytes, name: str) -> Readability:
    """Say why a file that is no ZIP archive cannot be read.

    The content decides. The name matters only if it promises a signature that is not there.
    """
    is_ole = content.startswith(_OLE_MAGIC)
    if is_ole and "EncryptedPackage".encode("utf-16-le") in content:
        return Readability.ENCRYPTED
    if b"%PDF-" in content[:1024]:
        is_intact = b"%%EOF" in content
    elif is_ole and name.lower().endswith((".doc", ".docx")):
        is_intact = "WordDocument".encode("utf-16-le") in content
    else:
        has_wrong_signature = name.lower().endswith(_EXTENSIONS_WITH_SIGNATURE)
        is_intact = content.startswith(b"{\\rtf") or (bool(content) and not has_wrong_signature)
    return Readability.OTHER_FORMAT if is_intact else Readability.DAMAGED
