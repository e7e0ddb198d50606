#include "runner/processes/bus.hpp"

#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <systemd/sd-daemon.h>

#include <cerrno>
#include <cstring>

#include "base/text.hpp"

namespace clus::runner::processes {
namespace {

Failure unreachable(const std::string& cause) {
  return {Error::RpcServerUnavailable, "systemd does not respond: " + cause + ". Check it with \"systemctl status\"."};
}

template <class Value>
Value read_basic(sd_bus_message* message, char type) {
  Value value{};
  if (sd_bus_message_read_basic(message, type, &value) <= 0) throw unreachable("its message cannot be read");
  return value;
}

void read_values(sd_bus_message* message, Bus::Values& values) {
  char type = 0;
  const char* contents = nullptr;
  while (sd_bus_message_peek_type(message, &type, &contents) > 0) {
    if (contents) {
      if (sd_bus_message_enter_container(message, type, contents) <= 0) return;
      read_values(message, values);
      sd_bus_message_exit_container(message);
    } else if (type == 's' || type == 'o') {
      values.emplace_back(read_basic<const char*>(message, type));
    } else if (type == 'b' || type == 'i' || type == 'u') {
      values.push_back(std::to_string(read_basic<std::uint32_t>(message, type)));
    } else {
      values.push_back(std::to_string(read_basic<std::uint64_t>(message, type)));
    }
  }
}

Descriptor connect_to_systemd() {
  Descriptor socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  const sockaddr_un address{AF_UNIX, "/run/systemd/private"};
  if (!socket || ::connect(*socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    throw unreachable(errno_text(errno));
  ucred peer{};
  socklen_t size = sizeof peer;
  if (::getsockopt(*socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 || peer.pid != 1)
    throw Failure(Error::NotSupported,
                  "systemd is not process 1 for the runner, and so cannot watch it. Run both in one container.");
  return socket;
}

}  // namespace

bool has_systemd() { return sd_booted() > 0; }

Bus::~Bus() {
  pump_ = {};
  if (connection_) sd_bus_close_unref(connection_);
}

void Bus::connect() {
  if (!pump_.joinable()) {
    bell_ = Descriptor(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK));
    if (!bell_) throw unreachable(errno_text(errno));
    pump_ = deaf_thread([this](const std::stop_token& token) { pump(token); });
  }
  Descriptor socket = connect_to_systemd();
  int result = sd_bus_new(&connection_);
  if (result >= 0) result = sd_bus_set_fd(connection_, *socket, *socket);
  if (result >= 0) {
    socket.release();
    result = sd_bus_start(connection_);
  }
  if (result < 0) {
    disconnect();
    throw unreachable(errno_text(-result));
  }
  ::eventfd_write(*bell_, 1);
}

void Bus::disconnect() {
  connection_ = sd_bus_close_unref(connection_);
  for (Question* question : questions_)
    if (!std::exchange(question->is_over, true)) question->is_lost = true;
  listener_({});
}

Bus::Values Bus::ask(Question question, const std::stop_token& token) {
  std::unique_lock lock(mutex_);
  if (!connection_) connect();
  if (!changed_.wait(lock, token, [this] { return !connection_ || sd_bus_is_ready(connection_) > 0; }))
    throw Failure(Error::Timeout, "Timed out connecting to systemd.");
  if (!connection_) throw unreachable("it does not accept the connection");

  sd_bus_message* message = nullptr;
  int result = sd_bus_message_new_method_call(connection_, &message, nullptr, question.path, question.interface,
                                              question.method);
  if (result >= 0) result = question.write(message);
  if (result >= 0) result = sd_bus_send(connection_, message, &question.cookie);
  sd_bus_message_unref(message);
  ::eventfd_write(*bell_, 1);
  if (result < 0) throw unreachable(errno_text(-result));

  questions_.push_back(&question);
  changed_.wait(lock, token, [&] { return question.is_over; });
  questions_.remove(&question);
  if (!question.is_over)
    throw Failure(Error::Timeout, std::string("systemd did not finish ") + question.method + " in time.");
  if (question.is_lost) throw unreachable("it closed the connection");
  if (question.is_refused)
    throw BusRefusal(Error::GenFailure, "systemd says \"" + printable(question.answer.at(0)) + "\".");
  return std::move(question.answer);
}

void Bus::pump(const std::stop_token& token) {
  const std::stop_callback ring(token, [this] { ::eventfd_write(*bell_, 1); });
  while (!token.stop_requested()) {
    std::array<pollfd, 2> awaited{{{*bell_, POLLIN, 0}, {-1, 0, 0}}};
    {
      const std::lock_guard lock(mutex_);
      for (int result = 1; connection_ && result > 0;) {
        sd_bus_message* message = nullptr;
        result = sd_bus_process(connection_, &message);
        if (message && outcome_of([&] { take(message); }).status != Error::None) result = -1;
        sd_bus_message_unref(message);
        if (result < 0) disconnect();
      }
      if (connection_) awaited[1] = {sd_bus_get_fd(connection_), static_cast<short>(sd_bus_get_events(connection_)), 0};
      changed_.notify_all();
    }
    ::poll(awaited.data(), awaited.size(), -1);
    eventfd_t rings = 0;
    ::eventfd_read(*bell_, &rings);
  }
}

// Dispatches a reply or signal from systemd. A direct connection gets all signals without subscribing.
void Bus::take(sd_bus_message* message) {
  Values values;
  std::uint64_t cookie = 0;
  if (sd_bus_message_is_signal(message, kProperties, "PropertiesChanged") > 0) {
    listener_(sd_bus_message_get_path(message));
  } else if (sd_bus_message_is_signal(message, kManager, "JobRemoved") > 0) {
    read_values(message, values);  // job ID, job path, unit, result
    for (Question* question : questions_) {
      if (question->job != values.at(1)) continue;
      question->answer = {values.at(3)};
      question->is_over = true;
    }
  } else if (sd_bus_message_get_reply_cookie(message, &cookie) >= 0) {
    for (Question* question : questions_) {
      if (question->is_over || question->cookie != cookie) continue;
      if (const auto* complaint = sd_bus_message_get_error(message)) {
        question->answer = {complaint->message ? complaint->message : complaint->name};
        question->is_refused = true;
      } else {
        read_values(message, question->answer);
        if (question->makes_job) question->job = question->answer.at(0);
      }
      question->is_over = question->job.empty();
    }
  }
}

}  // namespace clus::runner::processes
