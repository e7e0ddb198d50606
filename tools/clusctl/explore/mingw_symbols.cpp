#include "explore/mingw_symbols.hpp"

#if __has_include(<cxxabi.h>)
#include <cxxabi.h>
#endif

#include <cstdlib>
#include <map>
#include <optional>
#include <stdexcept>
#include <vector>

namespace clusctl::explore {
namespace {

// A cursor that reads little-endian data from a byte range. Reading past the end throws std::out_of_range.
class ImageBytes {
 public:
  explicit ImageBytes(std::string_view bytes = {}) : left_(bytes) {}

  bool empty() const { return left_.empty(); }

  ImageBytes take(std::uint64_t count) {
    if (count > left_.size()) throw std::out_of_range("the image is truncated");
    const std::string_view taken = left_.substr(0, static_cast<std::size_t>(count));
    left_.remove_prefix(taken.size());
    return ImageBytes(taken);
  }

  ImageBytes at(std::uint64_t position) const {
    ImageBytes rest = *this;
    rest.take(position);
    return rest;
  }

  std::uint64_t number(std::uint64_t size) {
    const std::string_view bytes = take(size).left_;
    std::uint64_t value = 0;
    for (std::size_t i = bytes.size(); i-- > 0;) value = value << 8 | static_cast<unsigned char>(bytes[i]);
    return value;
  }

  // Reads a LEB128 number, in two's complement if signed.
  std::uint64_t leb128(bool is_signed = false) {
    std::uint64_t value = 0;
    for (std::uint64_t weight = 1;; weight <<= 7) {
      const std::uint64_t byte = number(1);
      value += (byte & 0x7F) * weight;
      if (byte < 0x80) return is_signed && byte >= 0x40 ? value - (weight << 7) : value;
    }
  }

  std::string text() {
    std::string found(left_.substr(0, left_.find('\0')));
    take(found.size() + (found.size() < left_.size() ? 1 : 0));
    return found;
  }

 private:
  std::string_view left_;
};

class PeImage {
 public:
  explicit PeImage(const ImageBytes& file) {
    constexpr std::uint64_t kSignature = 0x4550, kMagicOf32Bits = 0x10B, kSectionBytes = 40;
    ImageBytes header = file.at(file.at(0x3C).number(4));
    if (header.number(4) != kSignature) throw std::out_of_range("it is not a PE image");
    strings_ = file.at(header.at(8).number(4));
    symbols_ = strings_.take(header.at(12).number(4) * kSymbolBytes);
    ImageBytes rest = header.at(20);
    const ImageBytes optional = rest.take(header.at(16).number(2));
    has_32_bits_ = optional.at(0).number(2) == kMagicOf32Bits;
    base_ = has_32_bits_ ? optional.at(28).number(4) : optional.at(24).number(8);
    for (std::uint64_t count = header.at(2).number(2); count > 0; --count) {
      const ImageBytes entry = rest.take(kSectionBytes);
      section_starts_.push_back(entry.at(12).number(4));
      if (const std::string name = entry.at(0).take(8).text(); name.starts_with('/'))
        long_named_sections_[strings_.at(std::strtoul(name.c_str() + 1, nullptr, 10)).text()] =
            file.at(entry.at(20).number(4)).take(std::min(entry.at(8).number(4), entry.at(16).number(4)));
    }
  }

  std::uint64_t base() const { return base_; }
  ImageBytes section(const std::string& name) const {
    return long_named_sections_.contains(name) ? long_named_sections_.at(name) : ImageBytes();
  }

  std::string function_at(std::uint64_t offset) const {
    constexpr std::uint64_t kFunction = 0x20;
    std::string name;
    std::uint64_t nearest = 0;
    for (ImageBytes left = symbols_; !left.empty();) {
      const ImageBytes symbol = left.take(kSymbolBytes);
      left.take(symbol.at(17).number(1) * kSymbolBytes);
      const auto index = static_cast<std::size_t>(symbol.at(12).number(2) - 1);
      if (symbol.at(14).number(2) != kFunction || index >= section_starts_.size()) continue;
      const std::uint64_t start = section_starts_[index] + symbol.at(8).number(4);
      if (start > offset || start < nearest) continue;
      nearest = start;
      name = symbol.at(0).number(4) != 0 ? symbol.at(0).take(8).text() : strings_.at(symbol.at(4).number(4)).text();
    }
    return has_32_bits_ && name.starts_with('_') ? name.substr(1, name.find('@') - 1) : name;
  }

 private:
  static constexpr std::uint64_t kSymbolBytes = 18;

  ImageBytes symbols_, strings_;
  std::map<std::string, ImageBytes> long_named_sections_;
  std::vector<std::uint64_t> section_starts_;
  std::uint64_t base_ = 0;
  bool has_32_bits_ = false;
};

// The DWARF line number table of one compilation unit.
class LineTable {
 public:
  LineTable(const PeImage& image, ImageBytes unit) : image_(image), version_(unit.number(2)) {
    if (version_ >= 5) unit.take(2);
    header_ = unit.take(unit.number(4));
    program_ = unit;
    instruction_bytes_ = header_.number(1);
    header_.take(version_ >= 4 ? 2 : 1);
    line_base_ = (header_.number(1) ^ 0x80) - 0x80;
    line_range_ = std::max<std::uint64_t>(header_.number(1), 1);
    opcode_base_ = header_.number(1);
    operand_counts_ = header_.take(opcode_base_ - 1);
  }

  std::optional<SourcePlace> find(std::uint64_t address) && {
    for (Row row, before{.ends_sequence = true}; !program_.empty();) {
      if (!step(row)) continue;
      if (!before.ends_sequence && before.address <= address && address < row.address)
        return SourcePlace{
            {}, read_files().at(static_cast<std::size_t>(before.file)), static_cast<unsigned long>(before.line)};
      before = row;
      if (row.ends_sequence) row = {};
    }
    return std::nullopt;
  }

 private:
  using Paths = std::vector<std::string>;
  struct Row {
    std::uint64_t address = 0, file = 1, line = 1;
    bool ends_sequence = false;
  };

  // Executes one instruction of the DWARF line program. Returns whether it completes a row.
  bool step(Row& row) {
    constexpr std::uint64_t kExtended = 0, kCopy = 1, kAdvancePc = 2, kAdvanceLine = 3, kSetFile = 4, kConstAddPc = 8,
                            kFixedAdvancePc = 9, kEndSequence = 1, kSetAddress = 2;
    const std::uint64_t opcode = program_.number(1);
    if (opcode >= opcode_base_) {
      row.address += (opcode - opcode_base_) / line_range_ * instruction_bytes_;
      row.line += line_base_ + (opcode - opcode_base_) % line_range_;
    } else if (opcode == kExtended) {
      const std::uint64_t size = program_.leb128();
      ImageBytes operands = program_.take(size);
      const std::uint64_t extended = operands.number(1);
      if (extended == kSetAddress) row.address = operands.number(size - 1);
      row.ends_sequence = extended == kEndSequence;
    } else if (opcode == kAdvancePc) {
      row.address += program_.leb128() * instruction_bytes_;
    } else if (opcode == kAdvanceLine) {
      row.line += program_.leb128(true);
    } else if (opcode == kSetFile) {
      row.file = program_.leb128();
    } else if (opcode == kConstAddPc) {
      row.address += (UINT8_MAX - opcode_base_) / line_range_ * instruction_bytes_;
    } else if (opcode == kFixedAdvancePc) {
      row.address += program_.number(2);
    } else {
      for (std::uint64_t count = operand_counts_.at(opcode - 1).number(1); count > 0; --count) program_.leb128();
    }
    return opcode >= opcode_base_ || opcode == kCopy || row.ends_sequence;
  }

  static std::string in_folder(const Paths& folders, std::uint64_t index, const std::string& name) {
    if (index >= folders.size() || name.starts_with('/') || name.find(':') == 1) return name;
    const std::string& folder = folders[static_cast<std::size_t>(index)];
    return folder.empty() ? name : folder + '/' + name;
  }

  Paths read_files() {
    if (version_ >= 5) return read_entries(read_entries({}));
    Paths folders(1), files(1);
    for (std::string name = header_.text(); !name.empty(); name = header_.text()) folders.push_back(name);
    for (std::string name = header_.text(); !name.empty(); name = header_.text()) {
      files.push_back(in_folder(folders, header_.leb128(), name));
      header_.leb128();  // skip the file's modification time
      header_.leb128();  // skip the file's size
    }
    return files;
  }

  Paths read_entries(const Paths& folders) {
    constexpr std::uint64_t kPath = 1, kFolderIndex = 2;
    std::vector<std::pair<std::uint64_t, std::uint64_t>> format(static_cast<std::size_t>(header_.number(1)));
    for (auto& [content, form] : format) {
      content = header_.leb128();
      form = header_.leb128();
    }
    Paths paths;
    for (std::uint64_t count = header_.leb128(); count > 0 && !format.empty() && !header_.empty(); --count) {
      std::map<std::uint64_t, std::pair<std::string, std::uint64_t>> fields;
      for (const auto& [content, form] : format) fields[content] = read_field(form);
      paths.push_back(in_folder(folders, fields[kFolderIndex].second, fields[kPath].first));
    }
    return paths;
  }

  std::pair<std::string, std::uint64_t> read_field(std::uint64_t form) {
    constexpr std::uint64_t kString = 0x08, kStrp = 0x0E, kUdata = 0x0F, kLineStrp = 0x1F;
    const std::map<std::uint64_t, std::uint64_t> sizes_of_data{{0x0B, 1}, {0x05, 2}, {0x06, 4}, {0x07, 8}, {0x1E, 16}};
    if (form == kString) return {header_.text(), 0};
    if (form == kStrp || form == kLineStrp)
      return {image_.section(form == kStrp ? ".debug_str" : ".debug_line_str").at(header_.number(4)).text(), 0};
    return {"", form == kUdata ? header_.leb128() : header_.number(sizes_of_data.at(form))};
  }

  const PeImage& image_;
  ImageBytes header_, program_, operand_counts_;
  std::uint64_t version_, instruction_bytes_, line_base_, line_range_, opcode_base_;
};

std::string demangled(std::string name) {
#if __has_include(<cxxabi.h>)
  if (char* const plain =
          name.starts_with("_Z") ? abi::__cxa_demangle(name.c_str(), nullptr, nullptr, nullptr) : nullptr) {
    name = plain;
    std::free(plain);
  }
#endif
  return name;
}

}  // namespace

SourcePlace place_in_mingw_image(std::string_view image, std::uint64_t offset) try {
  const PeImage file{ImageBytes(image)};
  for (ImageBytes units = file.section(".debug_line"); !units.empty();) {
    if (auto place = LineTable(file, units.take(units.number(4))).find(file.base() + offset)) {
      place->caller = demangled(file.function_at(offset));
      return *place;
    }
  }
  return {};
} catch (const std::out_of_range&) {
  return {};
}

}  // namespace clusctl::explore
