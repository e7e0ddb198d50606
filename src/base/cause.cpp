#include "base/cause.hpp"

#include <algorithm>
#include <cstring>
#include <string>

#include "base/cause_storage.hpp"
#include "base/log.hpp"
#include "base/text.hpp"

namespace clus::cause {

constinit std::atomic<bool> any_told{false};

namespace {

void copy(const Cause& from, Cause& to) {
  to.error = from.error;
  to.size = from.size;
  std::memcpy(to.text, from.text, from.size);
}

// Copies an error message into the fixed buffer of `cause`. A message that is too long loses its middle, because the
// beginning names the subject and the end has the remedy.
void write(Cause& cause, std::string_view text) {
  constexpr std::string_view kGap = "...";
  constexpr std::size_t kEnd = 600, kBegin = kMost - kEnd - kGap.size();
  std::string_view begin = text, gap, end;
  if (text.size() > kMost) {
    begin = text.substr(0, valid_utf8(text.substr(0, kBegin)));
    gap = kGap;
    end = text.substr(text.size() - kEnd);
    // Skip UTF-8 continuation bytes, so that no character is split.
    while ((static_cast<unsigned char>(end.front()) & 0xC0) == 0x80) end.remove_prefix(1);
  }
  char* at = std::copy(begin.begin(), begin.end(), cause.text);
  at = std::copy(gap.begin(), gap.end(), at);
  at = std::copy(end.begin(), end.end(), at);
  cause.size = static_cast<std::size_t>(at - cause.text);
}

}  // namespace

Error keep(Error error, std::string_view text) noexcept {
  Causes* const causes = make_causes_of_thread();
  if (!causes) return error;
  causes->told.error = Error::None;
  try {
    write(causes->told, printable(text));
    causes->told.error = error;
    any_told.store(true, std::memory_order_relaxed);
  } catch (...) {  // out of memory: return the error code without a message
  }
  return error;
}

Error keep_default(Error error, std::string_view text) noexcept {
  const Causes* const causes = causes_of_thread();
  return causes && causes->told.error == error ? error : keep(error, text);
}

Error tell(Error error, std::string_view text) noexcept {
  log::error(text);
  return keep(error, text);
}

Error restate(Error error) noexcept {
  Causes* const causes = causes_of_thread();
  if (causes && causes->told.error != Error::None) causes->told.error = error;
  return error;
}

std::string_view kept_for(Error error) noexcept {
  const Causes* const causes = causes_of_thread();
  if (!causes || error == Error::None || causes->told.error != error) return {};
  return {causes->told.text, causes->told.size};
}

void forget() noexcept {
  if (Causes* const causes = causes_of_thread()) causes->told.error = Error::None;
}

void settle(Error error) noexcept {
  Causes* const causes = causes_of_thread();
  if (!causes) return;
  if (error != Error::None) {
    causes->known.error = Error::None;
    if (causes->told.error == error) copy(causes->told, causes->known);
  }
  causes->told.error = Error::None;
}

std::string_view of_last_failure() noexcept {
  const Causes* const causes = causes_of_thread();
  if (!causes || causes->known.error == Error::None) return {};
  return {causes->known.text, causes->known.size};
}

Interlude::Interlude() noexcept {
  const Causes* const causes = causes_of_thread();
  if (causes && causes->told.error != Error::None) copy(causes->told, told_);
}

Interlude::~Interlude() {
  Causes* const causes = causes_of_thread();
  if (!causes) return;
  causes->told.error = Error::None;
  if (told_.error != Error::None) copy(told_, causes->told);
}

}  // namespace clus::cause
