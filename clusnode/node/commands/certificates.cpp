#include "node/commands/certificates.hpp"

#include <algorithm>
#include <ctime>
#include <iomanip>
#include <iostream>

#include "base/text.hpp"
#include "config/written_path.hpp"
#include "net/http_connection.hpp"
#include "net/tls/certificate_reader.hpp"
#include "node/access/certificate_list.hpp"
#include "node/host/programs.hpp"
#include "node/refusal.hpp"
#include "store/etcd/etcd_store.hpp"

namespace clus::node {
namespace {

constexpr int kSerialDigits = 32;

// A direct connection to the site's etcd, with this machine's certificate.
struct SiteAccess {
  explicit SiteAccess(const Files& files)
      : settings(load_settings(files)),
        tls(must(net::make_tls(identity_of(must(net::read_site_keys(files.site_key())), settings)))),
        store(store::open_etcd(settings.members(tls)).store) {}

  const Settings settings;
  const Tls tls;
  const std::unique_ptr<store::Store> store;
};

std::string date_text(Millis time_ms) {
  const std::time_t seconds = time_ms / 1'000;
  std::tm parts{};
  char text[32];
  if (time_ms == 0 || ::gmtime_r(&seconds, &parts) == nullptr) return "-";
  return {text, std::strftime(text, sizeof text, "%F", &parts)};
}

// Adds a new certificate to the site's list. Only warns on failure, because an unlisted certificate is valid unless its
// name was revoked.
void try_to_list(const Files& files, const ListedCertificate& certificate) {
  try {
    list_as_issued(*SiteAccess(files).store, certificate, SystemClock().now());
  } catch (const Refusal& refusal) {
    std::cerr << "clusnode: The certificate is written, but is not on the site's list. It is valid unless its name was "
                 "ever revoked. The reason: "
              << printable(refusal.what()) << '\n';
  }
}

std::string configuration_for(const Settings& settings, const Path& file) {
  std::vector<std::string> machines;
  for (const Machine& each : settings.roster.machines) machines.push_back(net::text_of({each.host, each.port}));
  return R"({"engine": "clusnode", "clusnode": {"machines": )" + nlohmann::json(machines).dump() +
         R"(, "certificate": )" + nlohmann::json(config::escaped_path(file.filename().string())).dump() + "}}";
}

void check_program_name(const std::string& name) {
  if (same_folded(name, kLocalPrograms))
    throw Refusal("The name " + name +
                  " is that of the machines' local certificates. Each daemon replaces its own when it starts.");
}

ListedCertificate certificate_with_serial(const std::string& text) {
  std::string serial = fold_case(text);
  std::erase(serial, ':');
  if (serial.size() != kSerialDigits || serial.find_first_not_of("0123456789ABCDEF") != std::string::npos)
    throw Refusal(text + " is not a serial number of 32 hexadecimal digits. See \"clusnode certificates\".");
  return {.serial = serial};
}

ListedCertificate certificate_in_file(const std::string& file) {
  const auto text = is_regular_file(Path(file)) ? read_file(file) : std::nullopt;
  if (!text) throw Refusal("There is no file " + file + ".");
  const net::CertificateFacts facts = net::facts_in_pem(*text);
  check_program_name(facts.name);
  if (net::holder_of(facts) == net::Holder::Machine)
    throw Refusal(file + " is the certificate of a machine. Only a new site key invalidates it.");
  if (facts.serial.size() != kSerialDigits || !facts.issuer.starts_with("clusapi site "))
    throw Refusal(file + " is not a file that \"clusnode certificate\" has written.");
  return entry_for(facts);
}

void say_revoked(const ListedCertificate& certificate) {
  std::cout << "The certificate " << printable(certificate.serial)
            << (certificate.name.empty() ? ", which the site has not listed," : " of " + printable(certificate.name))
            << " is revoked.\n";
}

}  // namespace

void write_certificate(const Files& files, const CertificateOptions& options) {
  check_program_name(options.name);
  const auto sign = options.is_read_only ? net::reader_identity : net::program_identity;
  const std::string text = certificate_file(
      must(sign(must(net::read_site_keys(files.site_key())), options.name, std::chrono::days(options.days))));
  const ListedCertificate certificate = entry_for(net::facts_in_pem(text));
  if (options.file == "-") {
    std::cout << text << std::flush;
    return try_to_list(files, certificate);
  }
  const Path file = options.file.empty() ? options.name + ".pem" : options.file;
  if (exists(file)) throw Refusal(file.string() + " already exists. Delete it, or choose another --output.");
  const auto settings = find_settings(files);
  write_file(file, text, 0600);
  try_to_list(files, certificate);
  std::cout << "Anyone who has " << printable(file.string()) << " may " << certificate.right
            << " every cluster of the site until " << date_text(certificate.expires_ms) << '.';
  if (settings) std::cout << " Use this configuration in the same folder:\n" << configuration_for(*settings, file);
  std::cout << '\n';
}

void show_certificates(const Files& files, bool as_json) {
  const std::vector<ListedCertificate> list = list_certificates(*SiteAccess(files).store);
  if (as_json) {
    std::cout << nlohmann::json(list).dump(2, ' ', false, nlohmann::json::error_handler_t::replace) << '\n';
    return;
  }
  const auto print = [](const std::vector<std::string>& row) {
    constexpr int kWidths[] = {kSerialDigits, 6, 10, 10, 18};
    for (std::size_t i = 0; i < std::size(kWidths); ++i)
      std::cout << std::left << std::setw(kWidths[i] + 2) << (row[i].empty() ? "-" : printable(row[i]));
    std::cout << (row.back().empty() ? "-" : printable(row.back())) << '\n';
  };
  print({"Serial", "Right", "Issued", "Expires", "State", "Name"});
  const Millis now_ms = SystemClock().now();
  for (const ListedCertificate& each : list) {
    const std::string state = each.revoked_ms != 0       ? "revoked " + date_text(each.revoked_ms)
                              : each.expires_ms < now_ms ? "expired"
                                                         : "valid";
    print({each.serial.empty() ? "(all that are not listed)" : each.serial, each.right, date_text(each.issued_ms),
           date_text(each.expires_ms), state, each.name});
  }
}

void revoke_certificates(const Files& files, const RevokeOptions& options) {
  const Millis now_ms = SystemClock().now();
  if (options.name.empty() && options.serial.empty() && options.file.empty())
    throw Refusal("Name what to revoke: a NAME, a --serial or a --file. See \"clusnode certificates\".");
  const SiteAccess site(files);
  if (options.name.empty()) {
    say_revoked(revoke_certificate(
        *site.store, options.file.empty() ? certificate_with_serial(options.serial) : certificate_in_file(options.file),
        now_ms));
  } else {
    check_program_name(options.name);
    const std::vector<ListedCertificate> listed = revoke_name(*site.store, options.name, now_ms);
    std::ranges::for_each(listed, say_revoked);
    if (listed.empty()) std::cout << "The site has listed no certificate of " << printable(options.name) << ".\n";
    std::cout << "Certificates of " << printable(options.name) << " that are not listed are no longer valid.\n";
  }
}

}  // namespace clus::node
