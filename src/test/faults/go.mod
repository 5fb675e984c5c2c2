module aeterna.chaos/test/faults

go 1.27.0
