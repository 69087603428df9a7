colour: blue
port: { number: 80 }
global:
  sizes: { small: 5, large: 9 }
exports:
  shared:
    exported: true
