clus_test(keeper_tests SOURCES keeper_test.cpp real_clusters_test.cpp site_votes_test.cpp USES clus_keeper)
