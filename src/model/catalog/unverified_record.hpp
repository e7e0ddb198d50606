#pragma once
// Decodes records without verifying their checksum, which is most of the cost for a large record, such as a group with
// thousands of resources.
#include "model/catalog/record.hpp"

namespace clus::model {

// Like decode(), but skips the checksum: safe for any input, yet corruption can go unnoticed. Use it only for bytes
// that this process has just encoded, and for comparisons with such bytes.
std::optional<Record> decode_unverified(std::string_view bytes);

}  // namespace clus::model
