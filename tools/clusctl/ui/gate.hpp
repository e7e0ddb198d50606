#pragma once
// Access control for the web UI's server, which any local user can reach, and any website through a browser.
//
//   - The secret token keeps both out. The page sends it in a header, because a cookie would also go to other ports.
//   - The Host check stops DNS rebinding, in which a website's own name resolves to 127.0.0.1.
//   - The Origin check stops other websites even if they know the secret.
#include <string>

#include "http/http_server.hpp"

namespace clusctl::ui {

// Returns 256 random bits as hexadecimal digits.
std::string new_secret();

// Returns whether the request's Host is 127.0.0.1 or localhost, and its Origin, if any, is this server.
bool is_from_own_page(const clus::net::Request& request);

bool has_secret(const clus::net::Request& request, const std::string& secret);

// Security headers for every response. They forbid external content, turning strings into code, and framing the page.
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
