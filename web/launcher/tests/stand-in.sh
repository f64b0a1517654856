#!/bin/sh
# Acts as the program whose name it is called by, for `launcher.rs` and `tests/browser/building.rs`.
set -eu
PATH="$PATH:/usr/bin:/bin"
cd "$CLONE"
case "${0##*/} $*" in
  nice*) ;;
  rustc*) echo "$CLONE/standard-library" ;;
  rustup*) mkdir standard-library ;;
  xdg-open*) printf %s "$1" > screen ;;
  "cargo build"*--bin=*)
    echo >> builds
    printf '   Compiling serde\n\033[1m    Building\033[0m [=>   ] 12/345: serde, syn   \r' >&2
    # A test holds the build by making this pipe, and releases it by writing to it.
    [ ! -p gate ] || cat gate > /dev/null
    if grep -q broken core/source; then
      echo "error: the compiler's message" >&2
      exit 101
    fi
    ;;
  "cargo build"*) [ ! -p rest ] || cat rest > /dev/null ;;
  "cargo run"*)
    mkdir -p target/app
    cp core/source target/app/app-0123456789abcdef.wasm
    echo '<head><script data-wasm="./app-0123456789abcdef.wasm"></script></head>' > target/app/index.html
    case "$*" in *--quick) cp core/source target/app/search-en-0123456789abcdef.json ;; esac
    ;;
esac
