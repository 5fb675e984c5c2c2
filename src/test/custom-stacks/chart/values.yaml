image: nginx:1.29.4
keepers: 1
