collect_ignore = ["agents_test.py"]  # CTest runs this program, with the agent that CMake builds
