clus_test(notify_tests
  SOURCES changes_test.cpp event_text.cpp filter_test.cpp follower_test.cpp port_test.cpp port_threads_test.cpp
          real_networks_test.cpp registrations_test.cpp translate_test.cpp translator_test.cpp
  USES clus_notify)
