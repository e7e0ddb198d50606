#include "base/format.hpp"

#include <spdlog/fmt/chrono.h>
#include <spdlog/fmt/ranges.h>

#include <boost/algorithm/hex.hpp>
#include <boost/algorithm/string/case_conv.hpp>
#include <chrono>

namespace clus {

std::string joined(const std::vector<std::string>& items, std::string_view separator) {
  return fmt::to_string(fmt::join(items, separator));
}

std::string to_hex(std::string_view bytes) {
  std::string digits(2 * bytes.size(), '\0');
  boost::algorithm::hex_lower(bytes, digits.begin());
  return digits;
}

std::string to_hex(std::string_view bytes, std::string_view separator) {
  const auto* const first = reinterpret_cast<const unsigned char*>(bytes.data());
  return fmt::format("{:02x}", fmt::join(first, first + bytes.size(), separator));
}

std::optional<std::string> from_hex(std::string_view digits) try {
  return boost::algorithm::unhex(std::string(digits));
} catch (const boost::algorithm::hex_decode_error&) {
  return std::nullopt;
}

std::string hex_digits(std::uint64_t number, int width) { return fmt::format("{:0{}x}", number, width); }

std::string code_in_hex(std::uint32_t code) { return fmt::format("0x{:08X}", code); }

std::string utc_text(std::int64_t unix_us, std::string_view pattern, std::size_t fraction_digits) {
  using namespace std::chrono;
  // Windows' gmtime() refuses times before 1970, so the calendar of std::chrono splits the time.
  const sys_time<microseconds> moment{microseconds(unix_us)};
  const year_month_day date(floor<days>(moment));
  const hh_mm_ss clock(moment - floor<days>(moment));
  std::tm parts{};
  parts.tm_year = static_cast<int>(date.year()) - 1900;
  parts.tm_mon = static_cast<int>(static_cast<unsigned>(date.month())) - 1;
  parts.tm_mday = static_cast<int>(static_cast<unsigned>(date.day()));
  parts.tm_hour = static_cast<int>(clock.hours().count());
  parts.tm_min = static_cast<int>(clock.minutes().count());
  parts.tm_sec = static_cast<int>(clock.seconds().count());
  std::string text = fmt::format(fmt::runtime("{:" + std::string(pattern) + '}'), parts);
  if (fraction_digits == 0) return text;
  return text + fmt::format(".{:06}", clock.subseconds().count()).substr(0, fraction_digits + 1);
}

std::string lower_ascii(std::string_view text) {
  return boost::to_lower_copy(std::string(text), std::locale::classic());
}
std::string upper_ascii(std::string_view text) {
  return boost::to_upper_copy(std::string(text), std::locale::classic());
}

}  // namespace clus
