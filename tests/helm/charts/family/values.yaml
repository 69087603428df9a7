global:
  region: north
  sizes: { small: 1 }
first:
  colour: red
  leaf:
    depth: 9
extra:
  enabled: false
unset: null
