#pragma once
// Hooks of EnumServicesStatus(Ex). The list has the real services in Windows' order, then the simulated services. A
// resume handle is an index into that list.
#include <vector>

#include "preload/node/service.hpp"

namespace clus::preload::service {

// The output parameters of EnumServicesStatus.
template <class Entry>
struct Page {
  Entry* entries;
  DWORD cb, *cb_needed, *count, *resume;
};

template <class Char, class Entry>
class ServiceList {
 public:
  // Builds the list of a manager's real and simulated services. `read` fetches a Page of real services from Windows.
  template <class Read>
  ServiceList(const Manager& manager, const ListFilter& filter, const Read& read) {
    if (manager.is_local) add_those_of_windows(read);
    require_right_to_list(manager);
    check_filter(filter);
    if ((filter.types & SERVICE_WIN32_OWN_PROCESS) == 0 || filter.names_group) return;
    for (const ServiceFacts& each : Computers().services(manager.computer)) {
      if (manager.is_local)
        std::erase_if(items_, [&](const Item& of_host) { return same_path(decode(of_host.name.c_str()), each.name); });
      if ((filter.states & (each.state == SERVICE_STOPPED ? SERVICE_INACTIVE : SERVICE_ACTIVE)) == 0) continue;
      const ENUM_SERVICE_STATUS_PROCESSW longest_form{nullptr, nullptr, status_of(each)};
      Entry entry{};
      std::memcpy(&entry, &longest_form, sizeof entry);
      items_.push_back({entry, encode<Char>(each.name), encode<Char>(each.display_name)});
    }
  }

  void fill(const Page<Entry>& page) const {
    const std::size_t first = page.resume ? *page.resume : 0;
    std::size_t end = first, cb_used = 0, cb_rest = 0;
    while (page.entries && end < items_.size() && cb_used + items_[end].cb() <= page.cb) cb_used += items_[end++].cb();
    auto* next = reinterpret_cast<Char*>(page.entries + (end - first));
    for (std::size_t i = first; i < end; ++i) {
      Entry& entry = page.entries[i - first] = items_[i].entry;
      entry.lpServiceName = put_string(next, items_[i].name);
      entry.lpDisplayName = put_string(next, items_[i].display_name);
    }
    for (std::size_t i = end; i < items_.size(); ++i) cb_rest += items_[i].cb();
    *page.count = static_cast<DWORD>(end - first);
    *page.cb_needed = static_cast<DWORD>(cb_rest);
    if (page.resume) *page.resume = cb_rest == 0 ? 0 : static_cast<DWORD>(end);
    if (cb_rest != 0) throw Refusal{ERROR_MORE_DATA};
  }

 private:
  struct Item {
    Entry entry;
    std::basic_string<Char> name, display_name;

    std::size_t cb() const { return sizeof(Entry) + (name.size() + display_name.size() + 2) * sizeof(Char); }
  };

  template <class Read>
  void add_those_of_windows(const Read& read) {
    constexpr DWORD kLargestPage = 256'000;
    std::vector<Entry> entries(kLargestPage / sizeof(Entry) + 1);
    DWORD cb_needed = 0, count = 0, resume = 0;
    for (bool is_last = false; !is_last;) {
      is_last = read(Page<Entry>{entries.data(), kLargestPage, &cb_needed, &count, &resume}) != FALSE;
      if (!is_last && (GetLastError() != ERROR_MORE_DATA || resume == 0)) throw Refusal{GetLastError()};
      for (DWORD i = 0; i < count; ++i) {
        const Entry& each = entries[i];
        if (!same_path(decode(each.lpServiceName), kName))
          items_.push_back({each, each.lpServiceName, each.lpDisplayName ? each.lpDisplayName : each.lpServiceName});
      }
    }
  }

  std::vector<Item> items_;
};

template <class Char, class Entry, class Read>
BOOL fill_page(SC_HANDLE of, const ListFilter& filter, const Page<Entry>& page, const Read& read) {
  const auto manager = managers().find(of);
  if (!manager || !page.cb_needed || !page.count) return read(page);
  return succeeds([&] { ServiceList<Char, Entry>(*manager, filter, read).fill(page); });
}

template <class Char, class Entry = ByChar<Char, ENUM_SERVICE_STATUSA, ENUM_SERVICE_STATUSW>>
BOOL WINAPI list(SC_HANDLE of, DWORD types, DWORD states, Entry* entries, DWORD cb, DWORD* cb_needed, DWORD* count,
                 DWORD* resume) {
  const auto read = [&](const Page<Entry>& page) {
    return call_original<&list<Char, Entry>>(of, types, states, page.entries, page.cb, page.cb_needed, page.count,
                                             page.resume);
  };
  return fill_page<Char, Entry>(of, {types, states, false}, {entries, cb, cb_needed, count, resume}, read);
}

template <class Char, class Entry = ByChar<Char, ENUM_SERVICE_STATUS_PROCESSA, ENUM_SERVICE_STATUS_PROCESSW>>
BOOL WINAPI list_ex(SC_HANDLE of, SC_ENUM_TYPE level, DWORD types, DWORD states, Entry* entries, DWORD cb,
                    DWORD* cb_needed, DWORD* count, DWORD* resume, const Char* group) {
  const auto read = [&](const Page<Entry>& page) {
    return call_original<&list_ex<Char, Entry>>(of, level, types, states, page.entries, page.cb, page.cb_needed,
                                                page.count, page.resume, group);
  };
  return fill_page<Char, Entry>(of, {types, states, group && *group, level}, {entries, cb, cb_needed, count, resume},
                                read);
}

}  // namespace clus::preload::service
