# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: gone, cel: '!("settings" in cm)', en: 'The ConfigMap `settings` is gone', zh: 'ConfigMap `settings` 已删除', enFail: '', zhFail: ''}
