id: inside-the-control-plane
order: 8
title:
  en: Inside the control plane
  zh: 控制平面内部
lessons:
  - api-request
  - how-the-scheduler-decides
  - how-a-controller-works
demos:
  - control-plane-demo
  - step-by-step-demo
builtIn: true
