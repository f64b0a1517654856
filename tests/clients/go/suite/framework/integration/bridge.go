package integration

import (
	"io"
	"net"
	"sync"
)

// Bridge forwards the connections of clients to a node, until a test drops them.
type Bridge struct {
	listener    net.Listener
	mutex       sync.Mutex
	connections []net.Conn
	// A new connection waits while this is locked.
	pause sync.Mutex
}

func newBridge(node string) *Bridge {
	bridge := &Bridge{listener: must(net.Listen("tcp", "127.0.0.1:0"))}
	go func() {
		for {
			client, err := bridge.listener.Accept()
			if err != nil {
				return
			}
			bridge.connect(client, node)
		}
	}()
	return bridge
}

func (b *Bridge) connect(client net.Conn, node string) {
	b.pause.Lock()
	defer b.pause.Unlock()
	server, err := net.Dial("tcp", node)
	if err != nil {
		client.Close()
		return
	}
	b.mutex.Lock()
	defer b.mutex.Unlock()
	b.connections = append(b.connections, client, server)
	go forward(client, server)
	go forward(server, client)
}

// forward ends both connections when one of them ends.
func forward(to, from net.Conn) {
	defer to.Close()
	defer from.Close()
	// Between bare sockets, Go would copy through pipes that it closes after some later garbage collection, and etcd's
	// tests would report the goroutine that does so as a leak.
	_, _ = io.Copy(struct{ io.Writer }{to}, struct{ io.Reader }{from})
}

// DropConnections ends all connections. Clients can connect again.
func (b *Bridge) DropConnections() {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	for _, connection := range b.connections {
		connection.Close()
	}
	b.connections = nil
}

// PauseConnections lets new connections wait.
func (b *Bridge) PauseConnections() { b.pause.Lock() }

// UnpauseConnections connects them.
func (b *Bridge) UnpauseConnections() { b.pause.Unlock() }

func (b *Bridge) close() {
	b.listener.Close()
	b.DropConnections()
}
