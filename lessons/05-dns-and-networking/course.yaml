id: dns-and-networking
order: 5
title:
  en: DNS, Ingress and network policies
  zh: DNS、Ingress 与网络策略
lessons:
  - service-dns
  - coredns
  - nodeport-and-loadbalancer
  - ingress
  - gateway-api
  - network-policies
demos:
  - dns-and-ingress-demo
builtIn: true
