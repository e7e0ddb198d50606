#include "store/etcd/base64.hpp"

#include <openssl/evp.h>

#include <algorithm>

namespace clus::store {

void append_base64(std::string& text, std::string_view bytes) {
  const std::size_t end = text.size();
  text.resize(end + (bytes.size() + 2) / 3 * 4);
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(&text[end]), reinterpret_cast<const unsigned char*>(bytes.data()),
                  static_cast<int>(bytes.size()));
}

std::optional<std::string> from_base64(std::string_view text) {
  if (text.empty()) return "";
  // OpenSSL decodes '=' as zeros at any position, so validate the padding here.
  const std::string_view padding = text.substr(std::min(text.find('='), text.size()));
  if (text.size() % 4 != 0 || !std::string_view("==").starts_with(padding)) return std::nullopt;
  std::string bytes(text.size() / 4 * 3, '\0');
  const int size = EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.data()),
                                   reinterpret_cast<const unsigned char*>(text.data()), static_cast<int>(text.size()));
  bytes.resize(bytes.size() - padding.size());
  if (size < static_cast<int>(bytes.size())) return std::nullopt;
  return bytes;
}

}  // namespace clus::store
