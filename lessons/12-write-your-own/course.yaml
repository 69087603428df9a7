id: write-your-own
order: 12
title:
  en: Write your own
  zh: 自己动手写
lessons:
  - own-application
  - own-controller
  - own-scheduler
  - own-webhook
demos:
  - controller-demo
builtIn: true
