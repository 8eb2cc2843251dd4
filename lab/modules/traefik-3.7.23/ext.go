// Package ext has the types with which others extend Traefik. Here they add nothing.
package ext

type (
	HTTP   struct{}
	Router struct{}
)
