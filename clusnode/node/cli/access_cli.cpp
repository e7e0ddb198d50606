#include "node/cli/cli.hpp"
#include "node/commands/certificates.hpp"

namespace clus::node {
namespace {

void declare_certificate(CommandLine& line) {
  const auto options = std::make_shared<CertificateOptions>();
  CLI::App& command = line.add("certificate", "Issue a certificate for a remote client", [options](const Files& files) {
    write_certificate(files, *options);
    return 0;
  });
  command.add_option("name", options->name, "Client name")->required();
  command.add_option("--output", options->file, "File to create, or - for standard output (default: NAME.pem)");
  command.add_option("--days", options->days, "Validity period in days (default: 3650)")->check(CLI::Range(1, 36'500));
  command.add_flag("--read-only", options->is_read_only, "Grant read-only access");
}

void declare_certificates(CommandLine& line) {
  const auto as_json = std::make_shared<bool>();
  const auto show = [as_json](const Files& files) {
    show_certificates(files, *as_json);
    return 0;
  };
  line.add("certificates", "List issued and revoked certificates", show).add_flag("--json", *as_json, "Print JSON");
}

void declare_revoke(CommandLine& line) {
  const auto options = std::make_shared<RevokeOptions>();
  CLI::App& command = line.add("revoke", "Revoke client certificates on all machines", [options](const Files& files) {
    revoke_certificates(files, *options);
    return 0;
  });
  command.add_option("name", options->name, "Revoke all certificates issued to this name so far");
  command.add_option("--serial", options->serial, "Revoke the certificate with this serial number");
  command.add_option("--file", options->file, "Revoke the certificate in this file");
  command.require_option(1);
}

}  // namespace

void declare_access(CommandLine& line) {
  declare_certificate(line);
  declare_certificates(line);
  declare_revoke(line);
}

}  // namespace clus::node
