format: 1
id: borg-cell-restart
minutes: 10
topic: basics
difficulty: beginner
bullets: [K1.1]
requires: [borg-and-kubernetes]
teaches: [borg.polling, node.recovery-storm]
curriculum: {KCNA: [kubernetes-fundamentals]}
world: {name: borg-cell, seed: 1, version: 1.37, random: by-purpose}
setup:
  until: 'size(nodes) == 11'
names:
  # `cell` saves the summary of its last restart in this file.
  peak: 'string(fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].apiserver.highest)'
  heard: 'string(fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].borgmaster.allHeardAt)'
steps:
  - id: count-the-calls
    subject: nodes
    goals:
      - {id: polls-per-second, answer: {type: number, cel: 'answer == int(machines["control-plane"].files["/etc/borg/polls-per-second"].trim())'}}
    hints:
      - {id: borgmaster-column}
    wait: 1s
  - id: power-cut
    subject:
      show: compare
      of: machine/control-plane
      fields: [bars, old]
      numbers: []
      rows:
        - [{file: /etc/borg/polls-per-second, later: true}]
        - - {cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].borgmaster.highest', in: borgmaster, as: peak-calls}
          - {cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].apiserver.highest', in: api-server, as: peak-calls}
    predict:
      id: whose-calls-rise
      done: 'size(fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])) > 0'
      options:
        both: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, c.borgmaster.highest > 20 && c.apiserver.highest > 50)'
        borgmaster: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, c.borgmaster.highest > 20 && c.apiserver.highest <= 50)'
        api-server: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, c.borgmaster.highest <= 20 && c.apiserver.highest > 50)'
      answer: api-server
    goals:
      - {id: highest-count, answer: {type: number, cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, answer == c.apiserver.highest)'}}
    hints:
      - {id: last-line}
    wait: 1s
  - id: poll-slowly
    subject:
      show: compare
      of: machine/control-plane
      fields: [bars, old]
      numbers: []
      rows:
        - [{file: /etc/borg/polls-per-second}]
        - - {cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].borgmaster.highest', in: borgmaster, as: peak-calls}
          - {cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].apiserver.highest', in: api-server, as: peak-calls}
        - - {cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].borgmaster.allHeardAt', in: borgmaster, as: all-heard}
          - {cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].apiserver.allHeardAt', in: api-server, as: all-heard}
    goals:
      - {id: slow-restart, cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, c.borgmaster.highest == 1)'}
      - {id: all-heard, answer: {type: number, cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, c.borgmaster.highest == 1 && answer == c.borgmaster.allHeardAt)'}}
    hints:
      - {id: pace-then-restart}
      - {id: restart-is-missing, when: 'typed.exists(t, t.contains("cell calls")) && !typed.exists(t, t.contains("cell restart"))'}
    quiz:
      id: a-larger-cell
      options: [more-calls, longer, nothing]
      answer: longer
    wait: 3s
  - id: your-turn
    subject:
      show: compare
      of: machine/control-plane
      fields: [bars, old]
      numbers: []
      rows:
        - [{file: /etc/borg/polls-per-second}]
        - - {cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].borgmaster.highest', in: borgmaster, as: peak-calls}
          - {cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].apiserver.highest', in: api-server, as: peak-calls}
        - - {cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].borgmaster.allHeardAt', in: borgmaster, as: all-heard}
          - {cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"])[0].apiserver.allHeardAt', in: api-server, as: all-heard}
    goals:
      - {id: pace-fits, cel: 'machines["control-plane"].files["/etc/borg/polls-per-second"].trim() in ["5", "6"]'}
      - {id: restart-is-counted, cel: 'fromYaml(machines["laptop"].files["/tmp/cell-restart.yaml"]).exists(c, c.borgmaster.highest >= 5 && c.borgmaster.highest <= 6)'}
    hints:
      - {id: divide}
      - {id: too-slow, when: 'machines["control-plane"].files["/etc/borg/polls-per-second"].trim() in ["2", "3", "4"]'}
      - {id: too-fast, when: 'int(machines["control-plane"].files["/etc/borg/polls-per-second"].trim()) > 6'}
    wait: 3s
solutions:
  five:
    count-the-calls: ['cell status', 'cell calls', {answer: polls-per-second, type: 2}]
    power-cut: ['cell restart', {answer: highest-count, type: '{peak}'}]
    poll-slowly: ['cell pace 1', 'cell restart', {answer: all-heard, type: '{heard}'}]
    your-turn: ['cell pace 5', 'cell restart']
  six:
    count-the-calls: [{answer: polls-per-second, type: 2}]
    power-cut: ['cell restart', {answer: highest-count, type: '{peak}'}]
    poll-slowly: ['cell pace 1 && cell restart', {answer: all-heard, type: '{heard}'}]
    your-turn: ['cell pace 6 && cell restart']
rejects:
  no-restart:
    poll-slowly: {run: ['cell calls 1'], fails: [slow-restart, all-heard], hint: restart-is-missing}
  two-per-second:
    your-turn: {run: ['cell pace 2'], fails: [pace-fits, restart-is-counted], hint: too-slow}
  ten-per-second:
    your-turn: {run: ['cell pace 10'], fails: [pace-fits, restart-is-counted], hint: too-fast}
waive:
  G4 count-the-calls/drop: The command only reads, and the goal is the answer.
  G4 count-the-calls/drop-2: The command only reads, and the goal is the answer.
