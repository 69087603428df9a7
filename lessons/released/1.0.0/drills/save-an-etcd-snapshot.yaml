# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  name: [nightly, weekly, manual]
  n: {from: 1, to: 9}
wait: '15s'
editions:
  task/1:
  - {id: snapshot, points: 1, run: 'ssh control-plane etcdutl snapshot status /opt/answers/__name__-__n__.db', en: '`/opt/answers/__name__-__n__.db` is a valid snapshot', zh: '`/opt/answers/__name__-__n__.db` 是有效的快照'}
