#include "preload/node/session.hpp"

#include <winsvc.h>

#include <algorithm>

#include "preload/files.hpp"
#include "preload/node/arguments.hpp"
#include "preload/node/hook.hpp"

namespace clus::preload::session {
namespace {

// The patterns are for the arguments, joined by spaces and without quotes. Harmless ones concern only files, or what is
// simulated. Arguments that match neither list are refused.
struct SystemProgram {
  std::wstring_view names, subject;
  std::wstring_view reads = L"/?", harmless = L"/?";
};

constexpr SystemProgram kSystemPrograms[] = {
    {L"net,net1", L"services",
     L",start,share,use,user,user %,localgroup,localgroup %,accounts,session,file,time,config %,view*,stat*,help*",
     L"% clussvc,% clussvc *,% cluster service*"},
    {L"sc", L"services", L",q*,enumdepend *,get*,sdshow *,\\\\% q*",
     L"% clussvc,\\\\% % clussvc,start clussvc *,\\\\% start clussvc *"},
    {L"iisreset", L"services", L"/status"},
    {L"reg", L"registry", L"query *,export *,compare *,save *",
     L"query HKLM\\Cluster*,query HKEY_LOCAL_MACHINE\\Cluster*,export HKLM\\Cluster*"},
    {L"regedit,regedt32,regini,regsvr32,setx", L"registry", L"/e *"},
    {L"diskpart,diskraid,diskshadow,format,label,convert,chkdsk,chkntfs,defrag,refsutil", L"disks"},
    {L"mountvol", L"disks", L",% /l"},
    {L"fsutil", L"disks", L"fsinfo *,% query*,volume diskfree *", L"file *,hardlink *,sparse *"},
    {L"iscsicli,mpclaim,vssadmin,manage-bde", L"disks", L"list*,sessionlist,report*,-s *,-e,-h,-status*"},
    {L"netsh", L"networks", L"show *,% show *,% % show *,% % % show *,*dump"},
    {L"ipconfig", L"networks", L",/all,-all,/displaydns"},
    {L"route", L"networks", L"print*,-% print*"},
    {L"arp,netcfg,netdom", L"networks", L"-a*,-g*,-q *,-s n,query *"},
    {L"dism", L"features", L"*/get-*,*/checkhealth*"},
    {L"msiexec,wusa,pkgmgr,ocsetup,servermanagercmd,sfc,usoclient,wuauclt", L"features"},
    {L"pnputil", L"features", L"/enum-*,-e"},
    {L"bcdedit,schtasks", L"system", L",/enum*,/v,/query*"},
    {L"powercfg,tzutil,w32tm,auditpol", L"system", L"/q*,-q*,/l*,-l*,/g*,-g*,/monitor*,/stripchart*"},
    {L"wevtutil", L"system", L"q*,g*,e*"},
    {L"bcdboot,djoin,gpupdate,secedit", L"system"},
    {L"wmic", L"system", L"%,* get,* get *,* list,* list *", L"*MSCluster*"},
};

bool protects(std::wstring_view subject, Addressed addressed) {
  bool is_protected = true;
  error_of([&] { is_protected = protects_host(subject, addressed); });
  return is_protected;
}

DWORD reading_rights(std::wstring_view subject, Addressed addressed, DWORD requested, DWORD harmless) {
  const DWORD kept = requested & (harmless | GENERIC_READ | READ_CONTROL);
  return kept != requested && protects(subject, addressed) ? kept | GENERIC_READ : requested;
}

// The caller's PowerShell turns the file into a warning: see HostAnswers.cs. In a session, a line on the standard error
// would be an error.
void note_answer_of_host(const std::wstring& name) {
  const std::wstring state = environment_variable(L"CLUSAPI_STATE_DIR");
  if (state.empty()) return;
  const std::wstring folder = state + L"\\host-answers\\";
  CreateDirectoryW(folder.c_str(), nullptr);
  const HANDLE file = CreateFileW((folder + name).c_str(), 0, 0, nullptr, CREATE_NEW, 0, nullptr);
  if (file != INVALID_HANDLE_VALUE) CloseHandle(file);
}

void refuse_program(const std::wstring& name) {
  const std::string line =
      encode<char>(name + L" is not simulated, and would change the host instead of " + own_name() +
                   L". Stub it with a function in the script that CLUSAPI_SESSION_SCRIPT names, or allow it with " +
                   kAllowVariable + L"=" + name + L".\r\n");
  DWORD written = 0;
  WriteFile(GetStdHandle(STD_ERROR_HANDLE), line.data(), static_cast<DWORD>(line.size()), &written, nullptr);
  TerminateProcess(GetCurrentProcess(), ERROR_ACCESS_DENIED);
}

// A program of the same name elsewhere is a user's stub.
bool is_of_windows(const std::wstring& program) {
  wchar_t windows[MAX_PATH]{};
  GetSystemWindowsDirectoryW(windows, MAX_PATH);
  return is_in_system_folder(program) || matches(windows + std::wstring(L"\\regedit.exe"), program) ||
         matches(windows + std::wstring(L"\\Sys%\\wbem\\%"), program);
}

}  // namespace

void check_own_program() {
  if (!is_in_session()) return;
  const std::wstring path = program_of(GetCurrentProcess()), name = without_extension(file_name(path));
  const auto* const program =
      std::ranges::find_if(kSystemPrograms, [&](const SystemProgram& each) { return matches_any(each.names, name); });
  if (program == std::end(kSystemPrograms) || !is_of_windows(path)) return;
  if (is_allowed(program->subject)) {
    SetEnvironmentVariableW(kAllowVariable, L"*");  // for the programs that do its work, as net1 does for net
    return;
  }
  const std::vector<std::wstring> words = own_arguments();
  std::wstring arguments;
  for (std::size_t i = 1; i < words.size(); ++i) arguments.append(i > 1 ? L" " : L"").append(words[i]);
  if (arguments == L"/?" || matches_any(program->harmless, arguments)) return;
  if (matches_any(program->reads, arguments) || (matches(L"share %", arguments) && !matches(L"*=*", arguments)))
    note_answer_of_host(name);
  else
    refuse_program(name);
}

bool protects_registry(Addressed addressed) { return protects(L"registry", addressed); }

DWORD key_rights(DWORD requested, Addressed addressed) {
  return reading_rights(L"registry", addressed, requested, KEY_READ | KEY_WOW64_RES);
}

DWORD manager_rights(DWORD requested, Addressed addressed) {
  return reading_rights(L"services", addressed, requested,
                        SC_MANAGER_CONNECT | SC_MANAGER_ENUMERATE_SERVICE | SC_MANAGER_QUERY_LOCK_STATUS);
}

DWORD service_rights(DWORD requested, Addressed addressed) {
  return reading_rights(
      L"services", addressed, requested,
      SERVICE_QUERY_CONFIG | SERVICE_QUERY_STATUS | SERVICE_ENUMERATE_DEPENDENTS | SERVICE_INTERROGATE);
}

}  // namespace clus::preload::session
