/* A program that imports the cluster libraries only through one of its DLLs. */
int probe(void);

int main(void) { return probe(); }
