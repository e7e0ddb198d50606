#include "preload/report.hpp"

namespace clus::preload {
namespace {

constexpr wchar_t kReportVariable[] = L"CLUSCTL_PRELOAD_REPORT";
constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

Handle open_report() {
  std::wstring path(GetEnvironmentVariableW(kReportVariable, nullptr, 0), L'\0');
  if (GetEnvironmentVariableW(kReportVariable, path.data(), static_cast<DWORD>(path.size())) == 0) return nullptr;
  return file_handle(CreateFileW(path.c_str(), FILE_APPEND_DATA, kShareAll, nullptr, OPEN_EXISTING, 0, nullptr));
}

bool write_utf8(HANDLE file, const std::wstring& text) {
  std::string bytes(3 * text.size(), '\0');
  const int cb = WideCharToMultiByte(CP_UTF8, 0, text.data(), static_cast<int>(text.size()), bytes.data(),
                                     static_cast<int>(bytes.size()), nullptr, nullptr);
  DWORD written = 0;
  return WriteFile(file, bytes.data(), static_cast<DWORD>(cb), &written, nullptr) != FALSE;
}

}  // namespace

void report(const std::wstring& warning) {
  if (const Handle file = open_report(); file && write_utf8(file.get(), warning + L'\n')) return;
  write_utf8(GetStdHandle(STD_ERROR_HANDLE), L"Warning: " + warning + L"\r\n");
}

Report::Report(const std::wstring& path)
    : file_(file_handle(CreateFileW(path.c_str(), GENERIC_READ, kShareAll, nullptr, CREATE_NEW,
                                    FILE_FLAG_DELETE_ON_CLOSE, nullptr))) {
  SetEnvironmentVariableW(kReportVariable, file_ ? path.c_str() : nullptr);
}

std::vector<std::string> Report::take_warnings() {
  std::vector<std::string> warnings;
  char block[4096];
  for (DWORD cb = 0; file_ && ReadFile(file_.get(), block, sizeof block, &cb, nullptr) && cb > 0;) {
    unread_.append(block, cb);
    for (auto end = unread_.find('\n'); end != std::string::npos; end = unread_.find('\n')) {
      if (const auto [line, is_new] = seen_.insert(unread_.substr(0, end)); is_new) warnings.push_back(*line);
      unread_.erase(0, end + 1);
    }
  }
  return warnings;
}

}  // namespace clus::preload
