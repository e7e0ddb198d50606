#include <iostream>

#include "base/text.hpp"
#include "node/cli/cli.hpp"
#include "node/host/programs.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

struct CertificateOptions {
  std::string program, file;
  int days = 3'650;
};

void write_certificate(const Files& files, const CertificateOptions& options) {
  const std::string text = program_certificate(must(net::read_site_keys(files.site_key())), options.program,
                                               std::chrono::days(options.days));
  if (options.file == "-") {
    std::cout << text;
    return;
  }
  const Path file = options.file.empty() ? options.program + ".pem" : options.file;
  if (exists(file)) throw Refusal(file.string() + " is there already. Delete it, or choose another --output.");
  std::vector<std::string> machines;
  for (const Machine& each : load_settings(files).roster.machines)
    machines.push_back(net::text_of({each.host, each.port}));
  write_file(file, text, 0600);
  std::cout << "Whoever has " << printable(file.string())
            << " may change every cluster of the site. A configuration beside it says:\n"
            << R"({"engine": "clusnode", "clusnode": {"machines": )" << nlohmann::json(machines)
            << R"(, "certificate": )" << nlohmann::json(file.filename().string()) << "}}\n";
}

}  // namespace

void declare_access(CommandLine& line) {
  const auto options = std::make_shared<CertificateOptions>();
  CLI::App& command =
      line.add("certificate", "Write a certificate for a program elsewhere", [options](const Files& files) {
        write_certificate(files, *options);
        return 0;
      });
  command.add_option("name", options->program, "Whom it is for")->required();
  command.add_option("--output", options->file, "A new file; - is standard output (NAME.pem)");
  command.add_option("--days", options->days, "So long it is valid (3650)")->check(CLI::Range(1, 36'500));
}

}  // namespace clus::node
