# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  a-removed-version/2:
  - {id: report-exists, cel: 'cron(cj["report"].spec.schedule) == cron("0 3 * * *")', en: 'The CronJob `report` exists', zh: 'CronJob `report` 已创建', enFail: 'The cluster has no CronJob `report` with the file''s schedule yet.', zhFail: '集群里还没有按文件中的时间表运行的 CronJob `report`。'}
