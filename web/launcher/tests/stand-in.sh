#!/bin/sh
# Acts as the program whose name it is called by, for `launcher.rs`.
set -eu
PATH="$PATH:/usr/bin:/bin"
cd "$CLONE"
case "${0##*/} $*" in
  nice*) ;;
  rustc*) echo "$CLONE/standard-library" ;;
  rustup*) mkdir standard-library ;;
  xdg-open*) printf %s "$1" > screen ;;
  "cargo build"*)
    echo >> builds
    if grep -q broken core/source; then
      echo "the compiler's message" >&2
      exit 101
    fi
    ;;
  "cargo run"*)
    mkdir -p target/app
    cp core/source target/app/app-0123456789abcdef.wasm
    echo '<head><script data-wasm="./app-0123456789abcdef.wasm"></script></head>' > target/app/index.html
    ;;
esac
