# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [newsroom, forum, gallery]
  app: [feed, editor, viewer]
  good: [{tag: '1.25', revision: '2', mode: lazy}, {tag: '1.26', revision: '4', mode: eager}]
  surge: {from: 2, to: 3}
wait: '40s'
repair: true
editions:
  task/3:
  - {id: revision, about: evidence, points: 1, cel: 'machines["control-plane"].files["/opt/answers/revision.txt"].trim() == "__good.revision__"', en: '`/opt/answers/revision.txt` has `__good.revision__`', zh: '`/opt/answers/revision.txt` 的内容是 `__good.revision__`'}
  - {id: rolled-back, points: 2, cel: 'containerOf(allDeployments.byName("__ns__", "__app__")).image == "nginx:__good.tag__" && envOf(allDeployments.byName("__ns__", "__app__")) == {"CACHE": "__good.mode__"} && isReady(allDeployments.byName("__ns__", "__app__"), 3) && changes(start.allDeployments.byName("__ns__", "__app__"), ["**.image", "**.env", "metadata", "spec.strategy", "spec.minReadySeconds", "spec.progressDeadlineSeconds", "spec.revisionHistoryLimit"]) == []', en: 'Three ready replicas run the template of revision __good.revision__, with `nginx:__good.tag__` and `CACHE` set to `__good.mode__`', zh: '三个就绪的副本运行修订版本 __good.revision__ 的模板：镜像为 `nginx:__good.tag__`，`CACHE` 为 `__good.mode__`'}
  - {id: strategy, about: evidence, points: 2, cel: 'string(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.strategy.rollingUpdate.maxSurge) == "__surge__" && string(allDeployments.filter(d, d.metadata.namespace == "__ns__" && d.metadata.name == "__app__")[0].spec.strategy.rollingUpdate.maxUnavailable).replace("%", "") == "0"', en: 'The rolling update has a `maxSurge` of __surge__ and a `maxUnavailable` of 0', zh: '滚动更新的 `maxSurge` 为 __surge__，`maxUnavailable` 为 0'}
