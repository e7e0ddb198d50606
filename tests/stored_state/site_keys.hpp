#pragma once
// Puts the keys of a stored site into a store, in the place of etcd.
#include <algorithm>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

#include "store/store.hpp"

namespace clus::test {

inline char byte_at(const std::string& hex, std::size_t at) {
  return static_cast<char>(std::stoi(hex.substr(at, 2), nullptr, 16));
}

// Reads a line of site-keys.txt, whose columns README.md describes.
inline store::Kv parse_site_key(const std::string& line) {
  store::Kv kv;
  std::string key, value;
  std::istringstream(line) >> kv.create_rev >> kv.mod_rev >> key >> value;
  for (std::size_t at = 0; at < key.size(); at += key[at] == '%' ? 3 : 1)
    kv.key += key[at] == '%' ? byte_at(key, at + 1) : key[at];
  for (std::size_t at = 0; at < value.size(); at += 2) kv.value += byte_at(value, at);
  return kv;
}

// Fills an empty store, or throws. Each key gets the revisions that it had, because the model compares them.
inline void load_site_keys(const std::string& file, store::Store& store) {
  std::vector<store::Kv> kvs;
  store::Revision last = 0;
  std::ifstream input(file);
  for (std::string line; std::getline(input, line);) {
    kvs.push_back(parse_site_key(line));
    last = std::max(last, kvs.back().mod_rev);
  }
  if (kvs.empty()) throw std::runtime_error(file + " has no keys");

  const std::string filler = "filler";  // moves the revision also where no key was written
  for (store::Revision revision = 2; revision <= last; ++revision) {
    store::Txn txn{.then = {store::Put{filler, ""}}, .durable = false};
    for (const store::Kv& kv : kvs) {
      if (kv.create_rev == revision || kv.mod_rev == revision) txn.then.emplace_back(store::Put{kv.key, kv.value});
    }
    const auto written = store.txn(txn);
    if (!written || written->revision != revision) throw std::runtime_error("the store does not take " + file);
  }
  if (!store.txn({.then = {store::Delete{filler, {}}}})) throw std::runtime_error("the store keeps the filler");
}

}  // namespace clus::test
