#include "node/cli/cli.hpp"
#include "node/commands/certificates.hpp"

namespace clus::node {
namespace {

void declare_certificate(CommandLine& line) {
  const auto options = std::make_shared<CertificateOptions>();
  CLI::App& command =
      line.add("certificate", "Write a certificate for a program elsewhere", [options](const Files& files) {
        write_certificate(files, *options);
        return 0;
      });
  command.add_option("name", options->name, "Whom it is for")->required();
  command.add_option("--output", options->file, "A new file; - is standard output (NAME.pem)");
  command.add_option("--days", options->days, "So long it is valid (3650)")->check(CLI::Range(1, 36'500));
  command.add_flag("--read-only", options->is_read_only, "It may read and watch, but change nothing");
}

void declare_certificates(CommandLine& line) {
  const auto as_json = std::make_shared<bool>();
  const auto show = [as_json](const Files& files) {
    show_certificates(files, *as_json);
    return 0;
  };
  line.add("certificates", "List the certificates that were written or revoked", show)
      .add_flag("--json", *as_json, "As JSON");
}

void declare_revoke(CommandLine& line) {
  const auto options = std::make_shared<RevokeOptions>();
  CLI::App& command =
      line.add("revoke", "End certificates of programs, on all machines", [options](const Files& files) {
        revoke_certificates(files, *options);
        return 0;
      });
  command.add_option("name", options->name, "All that were written for this name so far");
  command.add_option("--serial", options->serial, "The one with this serial number");
  command.add_option("--file", options->file, "The one in this file");
  command.require_option(1);
}

}  // namespace

void declare_access(CommandLine& line) {
  declare_certificate(line);
  declare_certificates(line);
  declare_revoke(line);
}

}  // namespace clus::node
