id: follow-a-packet
order: 14
title:
  en: Follow a packet
  zh: 跟踪数据包
lessons:
  - packet-on-one-node
  - packet-between-nodes
  - packet-through-a-service
  - packet-from-outside
demos:
  - packet-demo
builtIn: true
