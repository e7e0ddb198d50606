#include "resutils/registry.hpp"

namespace clus::resutils {
namespace {

BYTE* buffer_of(std::string& data) { return reinterpret_cast<BYTE*>(data.data()); }

bool is_stored(HKEY key, const Write& write) {
  const auto stored = read_value(key, write.subkey, write.name.c_str());
  return stored ? *stored == write.value : stored.error() == Error::FileNotFound && !write.value;
}

Status write_alone(HKEY key, const Write& write) {
  if (write.value) return write_value(key, write.name.c_str(), write.value->type, write.value->data);
  const Error error = error_of(ClusterRegDeleteValue(key, write.name.c_str()));
  return error == Error::FileNotFound ? Error::None : error;
}

}  // namespace

Result<Closing<HKEY>> open_key(HKEY key, LPCWSTR path, REGSAM rights) {
  HKEY subkey = nullptr;
  if (const LONG code = ClusterRegOpenKey(key, path, rights, &subkey)) return error_of(code);
  return Closing<HKEY>(subkey);
}

Result<Closing<HKEY>> create_key(HKEY key, LPCWSTR path, REGSAM rights) {
  HKEY subkey = nullptr;
  if (const LONG code = ClusterRegCreateKey(key, path, 0, rights, nullptr, &subkey, nullptr)) return error_of(code);
  return Closing<HKEY>(subkey);
}

Result<StoredValue> read_value(HKEY key, LPCWSTR name) {
  for (std::string data(256, '\0');;) {
    DWORD type = 0, cb = static_cast<DWORD>(data.size());
    const Error error = error_of(ClusterRegQueryValue(key, name, &type, buffer_of(data), &cb));
    if (error != Error::None && error != Error::MoreData) return error;
    data.resize(cb);
    if (error == Error::None) return StoredValue{type, std::move(data)};
  }
}

Result<StoredValue> read_value(HKEY key, const Text& subkey, LPCWSTR name) {
  if (subkey.empty()) return read_value(key, name);
  const auto below = open_key(key, subkey.c_str(), KEY_QUERY_VALUE);
  if (!below) return below.error();
  return read_value(below->get(), name);
}

Result<std::vector<property_list::ListedProperty>> read_values(HKEY key) {
  std::vector<property_list::ListedProperty> found;
  Text name(64, 0);
  std::string data(256, '\0');
  for (DWORD index = 0;;) {
    DWORD type = 0, cch = static_cast<DWORD>(name.size()), cb = static_cast<DWORD>(data.size());
    const Error error = error_of(ClusterRegEnumValue(key, index, name.data(), &cch, &type, buffer_of(data), &cb));
    if (error == Error::NoMoreItems) return found;
    if (error == Error::MoreData) {
      name.resize(std::max<std::size_t>(name.size(), cch + 1));
      data.resize(std::max<std::size_t>(data.size(), cb));
      continue;
    }
    if (error != Error::None) return error;
    if (const auto utf8 = narrow(name.c_str()); utf8 && !utf8->empty())
      found.push_back({*utf8, {property_list::listed_as_stored(type, data.substr(0, cb))}});
    ++index;
  }
}

Status write_value(HKEY key, LPCWSTR name, DWORD type, std::string_view data) {
  return error_of(
      ClusterRegSetValue(key, name, type, reinterpret_cast<const BYTE*>(data.data()), static_cast<DWORD>(data.size())));
}

Batch::Batch(HKEY key) {
  HREGBATCH batch = nullptr;
  error_ = error_of(ClusterRegCreateBatch(key, &batch));
  if (error_ == Error::None) batch_.reset(batch);
}

void Batch::add(CLUSTER_REG_COMMAND command, LPCWSTR name, const StoredValue& value) {
  if (error_ != Error::None) return;
  error_ = error_of(ClusterRegBatchAddCommand(batch_.get(), command, name, value.type, value.data.data(),
                                              static_cast<DWORD>(value.data.size())));
}

Status Batch::commit() {
  return error_ != Error::None ? error_ : error_of(ClusterRegCloseBatch(batch_.release(), TRUE, nullptr));
}

Status write_values(HKEY key, std::vector<Write> writes, bool force) {
  if (!force) std::erase_if(writes, [&](const Write& write) { return is_stored(key, write); });
  if (writes.empty()) return {};
  Batch batch(key);
  if (batch.is_refused()) {  // a batch needs KEY_CREATE_SUB_KEY; without that right, write one by one
    for (const Write& write : writes)
      if (!write.subkey.empty()) return Error::AccessDenied;
    for (const Write& write : writes)
      if (const Status written = write_alone(key, write); !written) return written;
    return {};
  }
  TextView subkey;
  for (const Write& write : writes) {
    if (write.subkey != subkey) batch.add(CLUSREG_CREATE_KEY, write.subkey.c_str());
    subkey = write.subkey;
    if (write.value)
      batch.add(CLUSREG_SET_VALUE, write.name.c_str(), *write.value);
    else
      batch.add(CLUSREG_DELETE_VALUE, write.name.c_str());
  }
  return batch.commit();
}

}  // namespace clus::resutils
