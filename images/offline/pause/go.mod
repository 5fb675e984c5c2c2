module aeterna.chaos/images/pause

go 1.27.0
