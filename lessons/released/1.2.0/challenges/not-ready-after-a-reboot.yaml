# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  allReady: 'size(nodes) == 3 && nodes.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))'
editions:
  mend/4:
  - {id: all-ready, cel: allReady, en: 'All three nodes are `Ready`', zh: '三个节点都是 `Ready`', enFail: '', zhFail: ''}
  - {id: lasts, about: cause, trial: ['ssh worker-2 reboot', {wait: '60s'}], cel: allReady, holdFor: '10s', en: 'The repair will survive the next reboot', zh: '下次重启后，修复依然有效', enFail: '', zhFail: ''}
