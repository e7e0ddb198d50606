// Encryption with a key of the cluster.
#include "fixture.hpp"

namespace clus::test {
namespace {

using ResutilsEncryption = ResutilsTest;

// Opens a provider for one call. Returns its output, or the code of a failure.
template <class Function>
std::string crypt_with(Function function, std::string in, LPCWSTR key = nullptr,
                       DWORD flags = CLUS_CREATE_CRYPT_CONTAINER_NOT_FOUND) {
  const HCLUSCRYPTPROVIDER provider = key ? OpenClusterCryptProviderEx(W("App"), key, nullptr, 24, flags)
                                          : OpenClusterCryptProvider(W("App"), nullptr, 24, flags);
  if (!provider) return std::to_string(GetLastError());
  BYTE* out = nullptr;
  DWORD cb = 0;
  const DWORD code = function(provider, reinterpret_cast<BYTE*>(in.data()), static_cast<DWORD>(in.size()), &out, &cb);
  std::string result = code == 0 ? std::string(out, out + cb) : std::to_string(code);
  EXPECT_CODE(FreeClusterCrypt(out), 0);
  EXPECT_CODE(CloseClusterCryptProvider(provider), 0);
  return result;
}

const std::string kBadData = std::to_string(0x80090005), kNoKey = std::to_string(0x80090016);

TEST_F(ResutilsEncryption, another_provider_of_the_resource_decrypts) {
  EXPECT_EQ(crypt_with(ClusterEncrypt, "", nullptr, 0), kNoKey);
  for (const std::string& secret : {std::string(), std::string("password"), std::string(100'001, 'x')}) {
    const std::string sealed = crypt_with(ClusterEncrypt, secret);
    EXPECT_EQ(sealed.size(), secret.size() + 29);
    EXPECT_NE(sealed, crypt_with(ClusterEncrypt, secret));
    EXPECT_EQ(crypt_with(ClusterDecrypt, sealed, nullptr, 0), secret);
    EXPECT_EQ(crypt_with(ClusterDecrypt, sealed, W("another\\key")), kBadData);
  }
  EXPECT_FAILS(OpenClusterCryptProvider(W("Absent"), nullptr, 24, 1), 5007);
  EXPECT_CODE(CloseClusterCryptProvider(nullptr), 6);
}

TEST_F(ResutilsEncryption, every_change_of_the_data_is_noticed) {
  const std::string sealed = crypt_with(ClusterEncrypt, "password");
  for (std::size_t i = 0; i < sealed.size(); ++i) {
    std::string changed = sealed;
    changed[i] ^= 1;
    EXPECT_EQ(crypt_with(ClusterDecrypt, changed), kBadData) << i;
    EXPECT_EQ(crypt_with(ClusterDecrypt, sealed.substr(0, i)), kBadData) << i;
  }
}

#if !defined(_WIN32)
// CTest runs this alone, with an empty file as the first libcrypto.so.3 in the search path.
TEST_F(ResutilsEncryption, DISABLED_without_openssl_the_module_is_not_found) {
  EXPECT_EQ(crypt_with(ClusterEncrypt, "password"), "126");
  EXPECT_EQ(crypt_with(ClusterDecrypt, '\1' + std::string(28, 'x')), "126");
}
#endif

// Test case 14 of the specification of GCM, so that every system reads what another has written.
TEST_F(ResutilsEncryption, the_format_is_aes_256_gcm) {
  List zero_key({property("CryptoKeys\\known", CLUSPROP_FORMAT_BINARY, std::string(32, '\0'))});
  ASSERT_OK(ResUtilSetPrivatePropertyList(Key(GetClusterResourceKey(app(), KEY_ALL_ACCESS)).get(), zero_key.data(),
                                          zero_key.size()));
  const std::string sealed = '\1' + std::string(12, '\0') +
                             "\xce\xa7\x40\x3d\x4d\x60\x6b\x6e\x07\x4e\xc5\xd3\xba\xf3\x9d\x18" +
                             "\xd0\xd1\xc8\xa7\x99\x99\x6b\xf0\x26\x5b\x98\xb5\xd4\x8a\xb9\x19";
  EXPECT_EQ(crypt_with(ClusterDecrypt, sealed, W("known")), std::string(16, '\0'));
}

TEST_F(ResutilsEncryption, those_who_make_a_key_at_once_get_the_same) {
  for (const LPCWSTR name : {LPCWSTR{}, LPCWSTR{W("a\\b")}}) {
    std::string sealed[4];
    std::vector<std::thread> threads;
    for (std::string& each : sealed) threads.emplace_back([&] { each = crypt_with(ClusterEncrypt, "password", name); });
    for (std::thread& thread : threads) thread.join();
    for (const std::string& each : sealed) EXPECT_EQ(crypt_with(ClusterDecrypt, each, name, 0), "password");
  }
}

}  // namespace
}  // namespace clus::test
