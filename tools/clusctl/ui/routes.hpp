#pragma once
// What the server answers. GET gives the files of the page, which tell nothing of a cluster. Everything else is a POST of a
// JSON object, and needs the secret. Its member "cluster" names the cluster.
//
//   /api/follow   a line with the whole picture, and then one for each change    observer.hpp
//   /api/object   one object with its properties                                 details.hpp
//   /api/choices  what the fields of forms may take                              details.hpp
//   /api/run      runs a command of clusctl                                      changes.hpp
//   /api/create   creates a cluster, with a line for each report of its callback changes.hpp
//
// A failure is an object with "error" and "hint". In an answer of lines it is the last one.
#include <string>
#include <utility>

#include "followers.hpp"

namespace clusctl::ui {

class Routes {
 public:
  // `cluster` is followed for a page that names none.
  Routes(std::string secret, std::string cluster) : secret_(std::move(secret)), cluster_(std::move(cluster)) {}

  void answer(const clus::net::Request& request, clus::net::Reply reply);

 private:
  void answer_call(const clus::net::Request& request, clus::net::Reply& reply);

  const std::string secret_, cluster_;
  Followers followers_;
};

}  // namespace clusctl::ui
