module aeterna.chaos/mistakes

go 1.27.0
