module aeterna.chaos/discovery

go 1.27.0
