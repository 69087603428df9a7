id: keep-it-running
order: 11
title:
  en: Keep it running
  zh: 保持服务可用
lessons:
  - rollout-without-errors
  - drain-with-a-budget
  - survive-a-node-failure
  - liveness-probe-outage
  - traffic-spike
demos:
  - availability-demo
builtIn: true
