"""Converts cluster property lists to and from dictionaries, and reads and writes the properties of cluster objects.

`str` maps to the format SZ, `int` to DWORD, a list of `str` to MULTI_SZ, and `bytes` to BINARY. The subclasses in this
module mark the other formats, so that a value that was read is written back in its original format.
"""
from __future__ import annotations

import ctypes
import struct
from typing import Any, Dict, Iterator, Mapping, Optional, Tuple

from . import DWORD, HANDLE, HCLUSTER, HGROUP, HGROUPSET, HNETINTERFACE, HNETWORK, HNODE, HRESOURCE, Library, errors
from . import constants as c


class Word(int):
    """A property value of format WORD: an unsigned 16-bit integer."""


class Long(int):
    """A property value of format LONG: a signed 32-bit integer."""


class ULargeInteger(int):
    """A property value of format ULARGE_INTEGER: an unsigned 64-bit integer."""


class LargeInteger(int):
    """A property value of format LARGE_INTEGER: a signed 64-bit integer."""


class FileTime(int):
    """A property value of format FILETIME: 100-nanosecond intervals since 1601."""


class ExpandSz(str):
    """A property value of format EXPAND_SZ: a string with unexpanded %VARIABLE% references."""


class ExpandedSz(str):
    """A property value of format EXPANDED_SZ: a string whose environment variables have been expanded."""


class SecurityDescriptor(bytes):
    """A self-relative security descriptor."""


# Maps each property format to its Python type and, for numbers, its `struct` format. Subclasses must precede their
# base classes, because encoding takes the first type that matches.
_FORMATS: Dict[int, Tuple[Any, str]] = {
    c.CLUSPROP_FORMAT_WORD: (Word, "<H"),
    c.CLUSPROP_FORMAT_LONG: (Long, "<i"),
    c.CLUSPROP_FORMAT_ULARGE_INTEGER: (ULargeInteger, "<Q"),
    c.CLUSPROP_FORMAT_LARGE_INTEGER: (LargeInteger, "<q"),
    c.CLUSPROP_FORMAT_FILETIME: (FileTime, "<Q"),
    c.CLUSPROP_FORMAT_DWORD: (int, "<I"),
    c.CLUSPROP_FORMAT_EXPAND_SZ: (ExpandSz, ""),
    c.CLUSPROP_FORMAT_EXPANDED_SZ: (ExpandedSz, ""),
    c.CLUSPROP_FORMAT_SZ: (str, ""),
    c.CLUSPROP_FORMAT_MULTI_SZ: (list, ""),
    c.CLUSPROP_FORMAT_SECURITY_DESCRIPTOR: (SecurityDescriptor, ""),
    c.CLUSPROP_FORMAT_BINARY: (bytes, ""),
}
_END = struct.pack("<I", c.CLUSPROP_SYNTAX_ENDMARK)


def _text_bytes(name: str, text: str) -> bytes:
    if "\0" in text:
        raise ValueError(f"{name!r}: a string cannot contain a null character")
    return (text + "\0").encode("utf-16-le", "surrogatepass")


def _entry(syntax: int, data: bytes) -> bytes:
    return struct.pack("<II", syntax, len(data)) + data + bytes(-len(data) % 4)


def _value_entry(name: str, value: Any) -> bytes:
    number = next((number for number, (kind, _) in _FORMATS.items() if isinstance(value, kind)), None)
    if number is None:
        raise TypeError(f"{name!r}: a property must be int, str, bytes or a list of str, not {type(value).__name__}")
    if isinstance(value, int):
        try:
            data = struct.pack(_FORMATS[number][1], value)
        except struct.error:
            raise ValueError(f"{name!r}: {value} does not fit a {c.CLUSTER_PROPERTY_FORMAT(number).name}; "
                             "Long, ULargeInteger and LargeInteger hold other numbers") from None
    elif isinstance(value, list):
        if not all(isinstance(text, str) and text for text in value):
            raise ValueError(f"{name!r}: a list must contain only non-empty strings")
        data = b"".join(_text_bytes(name, text) for text in value + [""])
    else:
        data = _text_bytes(name, value) if isinstance(value, str) else value
    return _entry(c.CLUSPROP_TYPE_LIST_VALUE << 16 | number, data)


def encode(properties: Mapping[str, Any]) -> bytes:
    """Encodes a mapping of names to values as a binary property list (CLUSPROP_LIST)."""
    entries = (_entry(c.CLUSPROP_SYNTAX_NAME, _text_bytes(name, name)) + _value_entry(name, value) + _END
               for name, value in properties.items())
    return struct.pack("<I", len(properties)) + b"".join(entries) + _END


def _value(number: int, data: bytes) -> Any:
    kind, layout = _FORMATS.get(number, (bytes, ""))
    if layout:
        return kind(*struct.unpack(layout, data)) if data else kind()
    if issubclass(kind, bytes):
        return kind(data)
    texts = data.decode("utf-16-le", "surrogatepass").split("\0")
    return [text for text in texts if text] if kind is list else kind(texts[0])


def _entries(data: bytes) -> Iterator[Tuple[int, bytes]]:
    """Yields the CLUSPROP_SYNTAX and data of each entry of a property list. Raises struct.error when the data ends."""
    at = 4
    while True:
        if data[at:at + 4] == _END:
            at += 4
            yield c.CLUSPROP_SYNTAX_ENDMARK, b""
            continue
        syntax, size = struct.unpack_from("<II", data, at)
        yield syntax, struct.unpack_from(f"{size}s", data, at + 8)[0]
        at += 8 + size + -size % 4


def decode(data: bytes) -> Dict[str, Any]:
    """Decodes a binary property list into a dictionary. If a property has several values, keeps only the first."""
    properties: Dict[str, Any] = {}
    entries = _entries(data)
    try:
        for _ in range(struct.unpack_from("<I", data)[0] if data else 0):
            syntax, name = next(entries)
            if syntax != c.CLUSPROP_SYNTAX_NAME:
                raise ValueError("the property list is damaged: a name is missing")
            values = iter(lambda: next(entries), (c.CLUSPROP_SYNTAX_ENDMARK, b""))
            for syntax, value in values:
                properties.setdefault(_value(c.CLUSPROP_FORMAT_SZ, name), _value(syntax & 0xFFFF, value))
    except (struct.error, UnicodeDecodeError):
        raise ValueError("the property list is damaged: a size does not fit") from None
    return properties


# Maps each handle type to its control function, and to the object type that goes into its control codes.
_CONTROLS: Dict[type, Tuple[str, int]] = {
    HCLUSTER: ("ClusterControl", c.CLUS_OBJECT_CLUSTER),
    HNODE: ("ClusterNodeControl", c.CLUS_OBJECT_NODE),
    HGROUP: ("ClusterGroupControl", c.CLUS_OBJECT_GROUP),
    HGROUPSET: ("ClusterGroupSetControl", c.CLUS_OBJECT_GROUPSET),
    HRESOURCE: ("ClusterResourceControl", c.CLUS_OBJECT_RESOURCE),
    HNETWORK: ("ClusterNetworkControl", c.CLUS_OBJECT_NETWORK),
    HNETINTERFACE: ("ClusterNetInterfaceControl", c.CLUS_OBJECT_NETINTERFACE),
}


def _send(api: Library, handle: HANDLE, code: int, data: bytes, resource_type: Optional[str]) -> Tuple[int, bytes]:
    if type(handle) not in _CONTROLS:
        raise TypeError(f"a {type(handle).__name__} takes no control codes")
    function, kind = _CONTROLS[type(handle)]
    target: Tuple[Any, ...] = (handle,)
    if resource_type is not None:
        function, kind, target = "ClusterResourceTypeControl", c.CLUS_OBJECT_RESOURCE_TYPE, (handle, resource_type)
    if not code >> c.CLUSCTL_OBJECT_SHIFT:
        code |= kind << c.CLUSCTL_OBJECT_SHIFT
    size, status = DWORD(4096), errors.ERROR_MORE_DATA
    while status == errors.ERROR_MORE_DATA:  # a loop, because the output can grow again between two calls
        answer = ctypes.create_string_buffer(size.value)
        status = getattr(api, function)(*target, None, code, data or None, len(data), answer, len(answer), size)
    if status not in (errors.ERROR_SUCCESS, errors.ERROR_RESOURCE_PROPERTIES_STORED):
        raise api.error(status)
    return status, answer.raw[:size.value] if status == errors.ERROR_SUCCESS else b""


def control(api: Library, handle: HANDLE, code: int, data: bytes = b"", resource_type: Optional[str] = None) -> bytes:
    """Sends a control code (CLUSCTL_ or CLCTL_) to a cluster object or resource type, and returns the output buffer."""
    return _send(api, handle, code, data, resource_type)[1]


def read(api: Library, handle: HANDLE, private: bool = False, resource_type: Optional[str] = None) -> Dict[str, Any]:
    """Returns an object's common properties, or its private properties if `private`, including the read-only ones."""
    codes = ((c.CLCTL_GET_PRIVATE_PROPERTIES, c.CLCTL_GET_RO_PRIVATE_PROPERTIES) if private else
             (c.CLCTL_GET_COMMON_PROPERTIES, c.CLCTL_GET_RO_COMMON_PROPERTIES))
    writable, read_only = (decode(control(api, handle, code, b"", resource_type)) for code in codes)
    return {**writable, **read_only}


def write(api: Library, handle: HANDLE, properties: Mapping[str, Any], private: bool = False,
          resource_type: Optional[str] = None) -> bool:
    """Sets common or private properties of an object, atomically.

    A plain `int`, `str` or `bytes` value is converted to the existing property's format, such as LONG or EXPAND_SZ.
    Returns False if the values were stored, but take effect only when the resource next comes online.
    """
    present = {name.upper(): value for name, value in read(api, handle, private, resource_type).items()}
    fitted = {}
    for name, value in properties.items():
        old = present.get(name.upper())
        fitted[name] = type(old)(value) if type(value) in (int, str, bytes) and isinstance(old, type(value)) else value
    code = c.CLCTL_SET_PRIVATE_PROPERTIES if private else c.CLCTL_SET_COMMON_PROPERTIES
    return _send(api, handle, code, encode(fitted), resource_type)[0] == errors.ERROR_SUCCESS
