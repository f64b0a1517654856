//go:build programs

// Package kubernetes pins the Kubernetes that `cargo xtask kubernetes` starts: its go.mod has the version, and the
// programs are compiled from their own packages.
package kubernetes

import (
	_ "k8s.io/kubernetes/cmd/kube-apiserver"
	_ "k8s.io/kubernetes/cmd/kubectl"
)
