# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'borg-cell@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  count-the-calls/1:
  - {id: polls-per-second, answer: {type: number, cel: 'answer == int(machines["control-plane"].files["/etc/borg/polls-per-second"].trim())'}, en: 'How many calls per second does the Borgmaster handle?', zh: 'Borgmaster 每秒处理多少次调用？', enFail: 'Read one row of the column `BORGMASTER`.', zhFail: '请看 `BORGMASTER` 一列中的任意一行。'}
  power-cut/1:
  - {id: highest-count, answer: {type: number, cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, answer == c.apiserver.highest)'}, en: 'What was the highest number of calls per second at the API server?', zh: 'API 服务器每秒最多收到了多少次调用？', enFail: 'Read the last line of your latest `cell restart`.', zhFail: '请看最近一次 `cell restart` 输出的最后一行。'}
  poll-slowly/1:
  - {id: slow-restart, cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, c.borgmaster.highest == 1)', en: 'You have restarted the cell at a pace of 1', zh: '已在速率为 1 时重启过 cell', enFail: 'Set the pace first. Then run `cell restart`, and let it finish.', zhFail: '先设置速率，再执行 `cell restart`，并等它结束。'}
  - {id: all-heard, answer: {type: number, cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, c.borgmaster.highest == 1 && answer == c.borgmaster.allHeardAt)'}, en: 'By which second had the Borgmaster heard from all machines?', zh: 'Borgmaster 到第几秒才收到了所有机器的消息？', enFail: 'Read the line `Borgmaster:` of your latest `cell restart`.', zhFail: '请看最近一次 `cell restart` 输出中 `Borgmaster:` 那一行。'}
  your-turn/1:
  - {id: pace-fits, cel: 'machines["control-plane"].files["/etc/borg/polls-per-second"].trim() in ["5", "6"]', en: 'The pace meets both limits', zh: '速率同时满足两项要求', enFail: '`cell status` shows the pace in its last line.', zhFail: '`cell status` 的最后一行会显示当前的速率。'}
  - {id: restart-is-counted, cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, c.borgmaster.highest >= 5 && c.borgmaster.highest <= 6)', en: 'A restart of the cell has been counted at that pace', zh: '已在这个速率下重启 cell 并完成统计', enFail: 'Restart the cell after you have set the pace, and let the count finish.', zhFail: '设置好速率后再重启 cell，并等统计结束。'}
