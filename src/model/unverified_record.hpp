#pragma once
// The checksum is most of the cost of decoding a large record, such as that of a group with thousands of resources.
#include "model/record.hpp"

namespace clus::model {

// Like decode(), and safe for any bytes, but a damaged value goes unnoticed. It is for bytes that this process has just
// encoded, and for comparisons with such bytes.
std::optional<Record> decode_unverified(std::string_view bytes);

}  // namespace clus::model
