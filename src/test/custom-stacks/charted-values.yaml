keepers: 2
