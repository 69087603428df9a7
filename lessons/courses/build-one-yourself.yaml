id: build-one-yourself
title:
  en: Build one yourself
  zh: 亲手搭一个集群
lessons:
  - only-a-computer
  - eleven-steps
  - not-ready
  - the-second-machine
  - it-will-not-start
  - it-will-not-join
  - two-out-of-three
# Its lessons must also pass gates G13 and G14.
builtIn: true
