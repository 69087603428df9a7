id: a-cluster-that-heals-itself
title:
  en: A cluster that heals itself
  zh: 会自愈的集群
lessons:
  - your-first-pod
  - a-pod-drifts-away
  - one-too-many
  - nobody-lives-here
  - cut-off
  - a-new-coat-of-paint
  - pull-the-plug
# For a class: shown by somebody who has notes.
demos:
  - one-goes-one-comes
  - open-all-night
sandboxes:
  - a-small-shop
# Its lessons must also pass gates G13 and G14.
builtIn: true
