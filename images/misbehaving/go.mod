module aeterna.chaos/misbehaving

go 1.27.0
