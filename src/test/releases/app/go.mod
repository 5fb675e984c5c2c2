module aeterna.chaos/releases

go 1.27.0
