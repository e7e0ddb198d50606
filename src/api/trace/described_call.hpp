#pragma once
// Builds the trace record of an API call: arguments, result and outputs. The types and names in the prototype decide
// how each argument is read. Passwords, property values and registry values are omitted, but an error text may quote a
// value that is not secret.
#include <span>
#include <string>
#include <vector>

#include "api/trace/prototype.hpp"
#include "api/trace/record.hpp"
#include "api/trace/seen_handles.hpp"

namespace clus::api::trace {

class DescribedCall {
 public:
  // Records the arguments. Construct before the API call, which may overwrite its input.
  DescribedCall(std::string_view prototype, std::span<const Word> arguments, SeenHandles& handles);

  const Json& arguments() const { return record_.at("arguments"); }

  // Completes and returns the record after the API call. `place`, the call site, is stored with newly opened handles.
  Json finish(Word result, std::uint32_t last_error, std::string_view cause, const Json& place);

 private:
  Json argument(std::size_t index);
  Json list(std::size_t index);
  Json input_buffer(std::size_t index);
  Json output(std::size_t index, bool has_succeeded);
  Json shown_result(Word result);
  std::uint32_t error_of(Word result, std::uint32_t last_error) const;
  std::string without_secrets(std::string text) const;

  const Prototype prototype_;
  const std::span<const Word> words_;
  SeenHandles& handles_;
  Json record_ = new_record(), place_;
  std::vector<std::uint32_t> capacities_;  // size of each output string buffer, by parameter index
  std::vector<std::string> secrets_;       // passwords and other secret inputs, to keep out of traced error texts
};

}  // namespace clus::api::trace
