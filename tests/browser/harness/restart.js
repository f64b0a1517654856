// Lets a tab forget its storage after `Page::restart`, as if it were a new one.

try {
  if (sessionStorage.testRestart) {
    // The count of the loads keeps the random numbers of this page apart from those of the earlier ones.
    const { testLoads } = sessionStorage;
    sessionStorage.clear();
    sessionStorage.testLoads = testLoads;
  }
} catch {
  // An empty page has no storage.
}
