#include "http/session.hpp"

namespace clus::net {

void Reply::answer(unsigned status, std::string body, const char* type) {
  if (!connection_) return;
  connection_->post_unless_gone(
      [status, type, body = std::move(body)](Session& session) { session.answer(status, body, type); });
  connection_.reset();
}

bool Reply::line(std::string_view text) {
  begun_ = true;
  return connection_ && connection_->add_line(text);
}

void Reply::end() {
  if (!connection_) return;
  if (begun_) {
    connection_->post_unless_gone([](Session& session) { session.end(); });
    connection_.reset();
  } else {
    answer(500, R"({"error":"There is no answer to this request."})");
  }
}

}  // namespace clus::net
