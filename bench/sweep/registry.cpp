// Many keys, many values, and batches of them.
#include "scene.hpp"

namespace clus::bench {
namespace {

constexpr BYTE kData[16] = {};

HKEY own_key(Scene& s) {
  HKEY key = nullptr;
  ClusterRegCreateKey(GetClusterKey(s.cluster, KEY_ALL_ACCESS), u"Sweep", 0, KEY_ALL_ACCESS, nullptr, &key, nullptr);
  return key;
}

LONG query_info(Scene& s, HKEY key) {
  return ClusterRegQueryInfoKey(key, s.room(), s.room(), s.room(), s.room(), s.room(), nullptr, nullptr);
}

void many_keys(Scene& s) {
  HKEY top = own_key(s);
  std::vector<HKEY> all(s.n);
  s.each("ClusterRegCreateKey", [&](int i) {
    return i % 2 ? ClusterRegCreateKey(top, s.name("K", i), 0, KEY_ALL_ACCESS, nullptr, &all[i], nullptr)
                 : ClusterRegCreateKeyEx(top, s.name("K", i), 0, KEY_ALL_ACCESS, nullptr, &all[i], nullptr, kReason);
  });
  s.each("ClusterRegOpenKey", [&](int i) {
    HKEY key = nullptr;
    const LONG status = ClusterRegOpenKey(top, s.name("K", i), KEY_READ, &key);
    return status | ClusterRegCloseKey(key);
  });
  s.each("ClusterRegEnumKey", [&](int i) { return ClusterRegEnumKey(top, i, s.text.data(), s.room(), nullptr); });
  s.once("ClusterRegQueryInfoKey", [&] { return query_info(s, top); });
  s.each("ClusterRegGetKeySecurity",
         [&](int i) { return ClusterRegGetKeySecurity(all[i], DACL_SECURITY_INFORMATION, s.text.data(), s.room()); });
  s.each("ClusterRegSetKeySecurity", [&](int i) {
    return i % 2 ? ClusterRegSetKeySecurity(all[i], DACL_SECURITY_INFORMATION, s.text.data())
                 : ClusterRegSetKeySecurityEx(all[i], DACL_SECURITY_INFORMATION, s.text.data(), kReason);
  });
  s.each("ClusterRegSyncDatabase", [&](int) { return ClusterRegSyncDatabase(s.cluster, 0); });
  s.each("ClusterRegDeleteKey", [&](int i) {
    return i % 2 ? ClusterRegDeleteKey(top, s.name("K", i)) : ClusterRegDeleteKeyEx(top, s.name("K", i), kReason);
  });
}

void many_values(Scene& s) {
  HKEY key = own_key(s);
  s.each("ClusterRegSetValue", [&](int i) {
    return i % 2 ? ClusterRegSetValue(key, s.name("V", i), REG_BINARY, kData, sizeof kData)
                 : ClusterRegSetValueEx(key, s.name("V", i), REG_BINARY, kData, sizeof kData, kReason);
  });
  s.each("ClusterRegQueryValue",
         [&](int i) { return ClusterRegQueryValue(key, s.name("V", i), nullptr, s.as<BYTE>(), s.room()); });
  s.each("ClusterRegEnumValue",
         [&](int i) { return ClusterRegEnumValue(key, i, s.text.data(), s.room(), nullptr, nullptr, nullptr); });
  s.once("ClusterRegQueryInfoKey", [&] { return query_info(s, key); });
  s.each("ClusterRegDeleteValue", [&](int i) {
    return i % 2 ? ClusterRegDeleteValue(key, s.name("V", i)) : ClusterRegDeleteValueEx(key, s.name("V", i), kReason);
  });
}

// Sets the values from `first` to before `end`.
LONG write_batch(Scene& s, HKEY key, int first, int end) {
  HREGBATCH batch = nullptr;
  LONG status = ClusterRegCreateBatch(key, &batch);
  for (int i = first; i < end; ++i)
    status |= ClusterRegBatchAddCommand(batch, CLUSREG_SET_VALUE, s.name("V", i), REG_BINARY, kData, sizeof kData);
  return status | (first % 2 ? ClusterRegCloseBatchEx(batch, 0, nullptr) : ClusterRegCloseBatch(batch, TRUE, nullptr));
}

LONG read_batch(Scene& s, HKEY key, int first, int end) {
  HREGREADBATCH batch = nullptr;
  HREGREADBATCHREPLY reply = nullptr;
  LONG status = ClusterRegCreateReadBatch(key, &batch);
  for (int i = first; i < end; ++i) status |= ClusterRegReadBatchAddCommand(batch, u"", s.name("V", i));
  status |= first % 2 ? ClusterRegCloseReadBatchEx(batch, 0, &reply) : ClusterRegCloseReadBatch(batch, &reply);
  for (CLUSTER_READ_BATCH_COMMAND command; ClusterRegReadBatchReplyNextCommand(reply, &command) == ERROR_SUCCESS;) {
  }
  return status | ClusterRegCloseReadBatchReply(reply);
}

LONG hear_batch(HREGBATCHPORT port) {
  HREGBATCHNOTIFICATION notification = nullptr;
  if (const LONG status = ClusterRegGetBatchNotification(port, &notification)) return status;
  for (CLUSTER_BATCH_COMMAND command; ClusterRegBatchReadCommand(notification, &command) == ERROR_SUCCESS;) {
  }
  return ClusterRegBatchCloseNotification(notification);
}

void batches(Scene& s) {
  HKEY key = own_key(s);
  std::vector<HREGBATCHPORT> ports(s.n);
  s.each("ClusterRegCreateBatchNotifyPort", [&](int i) { return ClusterRegCreateBatchNotifyPort(key, &ports[i]); });
  s.once("one batch of all", [&] { return write_batch(s, key, 0, s.n); });
  s.each("a batch for each", [&](int i) { return write_batch(s, key, i, i + 1); });
  if (s.steps().back().error == ERROR_SUCCESS) {  // or else the port would wait for ever
    s.once("hear the one batch", [&] { return hear_batch(ports[0]); });
    s.each("hear each batch", [&](int) { return hear_batch(ports[0]); });
  }
  s.each("ClusterRegCloseBatchNotifyPort", [&](int i) { return ClusterRegCloseBatchNotifyPort(ports[i]); });
  s.once("one read batch of all", [&] { return read_batch(s, key, 0, s.n); });
  s.each("a read batch for each", [&](int i) { return read_batch(s, key, i, i + 1); });
}

}  // namespace

std::vector<Script> registry_scripts() {
  return {{"keys", many_keys, 50}, {"values", many_values, 50}, {"batches", batches}};
}

}  // namespace clus::bench
