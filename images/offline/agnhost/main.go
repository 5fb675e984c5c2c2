// Command agnhost substitutes for one command of Kubernetes' test image: it serves the gRPC health protocol on port 5000.
package main

import (
	"log"
	"net"
	"os"

	"google.golang.org/grpc"
	"google.golang.org/grpc/health"
	"google.golang.org/grpc/health/grpc_health_v1"
)

func main() {
	if len(os.Args) != 2 || os.Args[1] != "grpc-health-checking" {
		log.Fatal("this substitute supports only the command grpc-health-checking, without options")
	}
	listener, err := net.Listen("tcp", ":5000")
	if err != nil {
		log.Fatal(err)
	}
	server := grpc.NewServer()
	grpc_health_v1.RegisterHealthServer(server, health.NewServer())
	log.Fatal(server.Serve(listener))
}
