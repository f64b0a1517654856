//go:build programs

// Package reference names the tools of the real etcd, which the tests compare with. Its go.mod pins their
// versions.
package reference

import (
	_ "go.etcd.io/etcd/etcdctl/v3"
	_ "go.etcd.io/etcd/etcdutl/v3"
)
