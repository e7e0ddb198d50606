clus_test(membership_tests
  SOURCES destroy_test.cpp evict_test.cpp form_joining_test.cpp form_phases_test.cpp form_rising_test.cpp
          derive_test.cpp frames_test.cpp join_test.cpp quorum_test.cpp random_test.cpp walk_test.cpp
  USES clus_membership)
