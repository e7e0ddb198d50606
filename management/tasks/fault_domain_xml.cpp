#include "tasks/fault_domain_xml.hpp"

#include <algorithm>
#include <boost/property_tree/detail/rapidxml.hpp>
#include <set>

#include "base/text.hpp"
#include "base/xml_text.hpp"

namespace clus::tasks {
namespace {

namespace xml = boost::property_tree::detail::rapidxml;

using ChildrenByParent = std::map<const FaultDomain*, std::vector<const FaultDomain*>>;

std::string elements_below(ChildrenByParent& children, const FaultDomain* parent, const std::string& indent) {
  std::string text;
  for (const FaultDomain* each : children[parent]) {
    const std::string tag = fault_domain_type_name(each->type), inner = elements_below(children, each, indent + "  ");
    text += indent + '<' + tag + xml_attribute("Name", each->name) + xml_attribute("Description", each->description) +
            xml_attribute("Location", each->location);
    text += inner.empty() ? " />\n" : ">\n" + inner + indent + "</" + tag + ">\n";
  }
  return text;
}

class TopologyReader {
 public:
  // Parses the XML. Limits the number of tags first, because deep nesting would overflow the recursive parser's stack.
  explicit TopologyReader(const std::string& text)
      : text_(text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()))), parsed_(text_) {
    constexpr int kMostTags = 4000;
    if (std::ranges::count(text, '<') > kMostTags) refuse_argument("The topology has more than 4,000 tags.");
    try {
      document_->parse<xml::parse_validate_closing_tags | xml::parse_no_data_nodes | xml::parse_doctype_node>(
          parsed_.data());
    } catch (const xml::parse_error& error) {
      refuse_argument("The topology is not XML: " + std::string(error.what()) + " in line " +
                      line_of(error.where<char>()) + '.');
    }
    const xml::xml_node<>* const root = document_->first_node();
    if (!root || root->type() != xml::node_element || root->next_sibling())
      refuse_argument("The topology is not XML with one element and without a document type.");
    if (!same_folded(root->name(), "Topology"))
      refuse_element(*root, "The outermost element is Topology, not " + std::string(root->name()) + '.');
  }

  void read_into(FaultDomains& tree) {
    placed_.clear();
    before_ = tree.all();
    tree.clear();
    read_children(*document_->first_node(), {}, tree);
  }

 private:
  std::string line_of(const char* place) const {
    return std::to_string(1 + std::count(text_.begin(), text_.begin() + (place - parsed_.data()), '\n'));
  }

  [[noreturn]] void refuse_element(const xml::xml_node<>& element, const std::string& why) const {
    refuse_argument("Line " + line_of(element.name()) + " of the topology: " + printable(why));
  }

  static std::optional<std::string> attribute_of(const xml::xml_node<>& element, const char* name) {
    const auto* const found = element.first_attribute(name, 0, false);
    return found ? std::optional(std::string(found->value(), found->value_size())) : std::nullopt;
  }

  void read_children(const xml::xml_node<>& holder, const std::string& parent, FaultDomains& tree) {
    for (const auto* each = holder.first_node(); each; each = each->next_sibling()) {
      if (each->type() != xml::node_element) continue;
      const std::uint32_t type = fault_domain_type_named(each->name());
      const auto name = attribute_of(*each, "Name");
      if (type == 0) refuse_element(*each, std::string(each->name()) + " is not Site, Rack, Chassis or Node.");
      if (!name) refuse_element(*each, "The " + fault_domain_type_name(type) + " has no Name.");
      const auto known = before_.find(fold_case(*name));
      const bool stays = known != before_.end() && known->second.type == type;
      if (type != FaultDomain::kNode) tree.add(*name, type, {}, stays ? known->second.id : "");
      if (type == FaultDomain::kNode && !stays) refuse_element(*each, '\'' + *name + "' is not a node of the cluster.");
      if (!placed_.insert(fold_case(*name)).second) refuse_element(*each, "The node '" + *name + "' is named twice.");
      tree.set(*name, {{}, parent, attribute_of(*each, "Description"), attribute_of(*each, "Location")});
      read_children(*each, *name, tree);
    }
  }

  const std::string text_;
  std::string parsed_;  // a copy of text_ that the parser modifies in place; document_ points into this copy
  const std::unique_ptr<xml::xml_document<>> document_ = std::make_unique<xml::xml_document<>>();
  std::map<std::string, FaultDomain> before_;
  std::set<std::string> placed_;
};

}  // namespace

std::string fault_domain_xml(const Handle& cluster) {
  const FaultDomains tree(cluster);
  ChildrenByParent children;
  for (const auto& [folded, each] : tree.all()) children[each.parent].push_back(&each);
  return "<Topology>\n" + elements_below(children, nullptr, "  ") + "</Topology>";
}

void set_fault_domain_xml(const Handle& cluster, const std::string& text) {
  TopologyReader reader(text);
  FaultDomains::change(cluster, [&](FaultDomains& tree) { reader.read_into(tree); });
}

}  // namespace clus::tasks
