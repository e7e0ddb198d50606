#include "net/transport.hpp"

#include <boost/asio/post.hpp>

namespace clus::net {

void Transport::shake_hands(Done done) {
  boost::asio::post(socket_.get_executor(), [done = std::move(done)] { done({}, 0); });
}

void Transport::read_some(boost::asio::mutable_buffer bytes, Done done) {
  socket_.async_read_some(bytes, std::move(done));
}

void Transport::write_some(boost::asio::const_buffer bytes, Done done) {
  socket_.async_write_some(bytes, std::move(done));
}

Error Transport::explain(error_code, const std::string&) const { return Error::ReadFault; }

void Transport::finish_writing() noexcept {
  error_code ignored;
  socket_.shutdown(Socket::shutdown_send, ignored);
}

void Transport::close() noexcept {
  error_code ignored;
  socket_.close(ignored);
}

}  // namespace clus::net
