#pragma once
// Who may use the server. Every user of the machine can connect to it, and every web page can make a browser do so.
//
//   - The secret keeps both out. The page sends it in a header. A cookie would also go to other ports of the machine.
//   - The header Host keeps out a page whose own name was made to lead to 127.0.0.1.
//   - The header Origin keeps out other pages even if they know the secret.
#include <string>

#include "net/server/http_server.hpp"

namespace clusctl::ui {

// Returns 256 random bits as hexadecimal digits.
std::string new_secret();

// Returns whether a request is meant for this machine, and does not come from another page.
bool is_from_own_page(const clus::net::Request& request);

bool has_secret(const clus::net::Request& request, const std::string& secret);

// For every answer. The page loads nothing from elsewhere, cannot turn text into code, and cannot be put into a frame.
inline constexpr char kGuardingHeaders[] =
    "Content-Security-Policy: default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
    "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
    "require-trusted-types-for 'script'\r\n"
    "Cross-Origin-Opener-Policy: same-origin\r\n"
    "Cross-Origin-Resource-Policy: same-origin\r\n"
    "X-Content-Type-Options: nosniff\r\n"
    "Referrer-Policy: same-origin\r\n"
    "Cache-Control: no-store\r\n";

}  // namespace clusctl::ui
