/* Misuses a handle on behalf of a query, which it announces as the WMI provider does. */
#include <clusapi.h>
#include <clusapi/testing.h>

int main(void) {
  ClusapiTestRequest(NULL, NULL, "calls for", "{\"operation\": \"Query\"}", NULL);
  CloseCluster(OpenCluster(NULL));
  GetClusterNodeState(NULL);
  return 0;
}
