module aeterna.chaos/misbehaving

go 1.24.0
