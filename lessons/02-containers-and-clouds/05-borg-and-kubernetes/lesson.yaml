format: 1
id: borg-and-kubernetes
minutes: 12
topic: basics
difficulty: beginner
bullets: [K1.1]
requires: [pull-the-plug, containers-and-vms]
teaches: [borg, api.watch, node.communication]
curriculum: {KCNA: [kubernetes-fundamentals]}
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  run:
    - 'kubectl create deployment web --image=nginx:1.30 --replicas=4'
  until: 'deploy["web"].status.readyReplicas == 4'
names:
  there: 'pods.filter(p, p.spec.nodeName == "worker-1" && p.status.phase == "Running" && !has(p.metadata.deletionTimestamp))'
  firstIsReady: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")'
steps:
  - id: ideas-from-borg
    subject: {show: pod, of: [deploy/web, machine/worker-1], fields: [pods, node, ports], laterFields: [address]}
    goals:
      - {id: addresses, answer: {type: number, cel: 'answer == size(pods.filter(p, p.spec.nodeName == "worker-1"))'}}
    hints:
      - {id: ip-column}
    quiz:
      id: borg-names
      type: match
      answer: {cell: cluster, borgmaster: control-plane, borglet: kubelet}
    wait: 5s
  - id: who-connects
    subject: {show: machines, of: [machine/worker-1, machine/control-plane], fields: [ports], laterFields: [reports]}
    goals:
      - {id: peer-port, answer: {type: number, cel: 'answer == 6443'}}
    hints:
      - {id: peer-column}
    wait: 5s
  - id: block-the-kubelet
    subject:
      show: machines
      of: [machine/worker-1, machine/control-plane, deploy/web]
      fields: [status, ports, firewall]
      laterFields: [reports, log-calls]
      numbers: []
    predict:
      id: blocked-node
      done: 'deploy["web"].spec.replicas > 4'
      after: 60s
      options:
        not-ready: '!firstIsReady'
        no-new-pods: 'firstIsReady && deploy["web"].status.readyReplicas < deploy["web"].spec.replicas'
        works: 'firstIsReady && deploy["web"].status.readyReplicas == deploy["web"].spec.replicas'
      answer: works
    goals:
      - {id: blocked, request: {to: 'https://worker-1:10250/healthz', from: machine/control-plane, status: none}}
      - {id: six-for-a-minute, cel: 'deploy["web"].spec.replicas == 6', holdFor: 60s, needs: [blocked]}
    hints:
      - {id: block-then-scale}
      - {id: rule-first, when: 'deploy["web"].spec.replicas > 4 && !(typed.exists(t, t.contains("iptables")) && typed.exists(t, t.matches("worker-1|56[.]11")))'}
    camera:
      - {cue: waiting, when: 'deploy["web"].spec.replicas == 6', speed: 5}
    wait: 75s
  - id: read-a-log
    subject:
      show: machines
      of: [machine/worker-1, machine/control-plane]
      fields: [status, ports, firewall, reports]
      laterFields: [log-calls]
    setup:
      run:
        - 'ssh worker-1 "for i in 1 2 3; do iptables -D INPUT -p tcp --dport 10250 -j DROP; done; iptables -A INPUT -p tcp --dport 10250 -j DROP"'
    goals:
      - {id: error-port, answer: {type: number, cel: 'answer == 10250'}}
    hints:
      - {id: wait-for-the-error}
    wait: 5s
  - id: your-turn
    subject:
      show: machines
      of: [machine/worker-1, machine/control-plane, machine/worker-2]
      fields: [status, ports]
      laterFields: [reports, log-calls]
      numbers: []
    setup:
      apply: [report.yaml]
      run:
        - 'for w in worker-1 worker-2; do ssh $w "for i in 1 2 3; do iptables -D INPUT -p tcp --dport 10250 -j DROP; done"; done'
        - 'ssh worker-1 "iptables -A INPUT -p tcp --dport 6443 -j DROP; iptables -A OUTPUT -p tcp --dport 6443 -j DROP"'
        - 'ssh worker-2 "iptables -A OUTPUT -p tcp --dport 10250 -j DROP; iptables -A INPUT -p tcp --dport 10250 -j DROP"'
      until: '!firstIsReady'
    goals:
      - {id: worker-1-ready, cel: 'firstIsReady'}
      - {id: orders, answer: {type: number, cel: 'answer == 137 * 23'}}
      - {id: kubelet-reachable, request: {to: 'https://worker-2:10250/pods', from: machine/control-plane, status: 401}}
    hints:
      - {id: which-direction, for: [worker-1-ready, kubelet-reachable]}
      - {id: delete-a-rule}
      - {id: wrong-direction, when: '!firstIsReady && typed.exists(t, t.matches("-D INPUT.*6443")) && !typed.exists(t, t.contains("OUTPUT"))'}
      - {id: kubelet-is-fine, when: '!firstIsReady && typed.exists(t, t.matches("restart kubelet")) && !typed.exists(t, t.contains("OUTPUT"))'}
    wait: 30s
solutions:
  by-rule:
    ideas-from-borg: ['kubectl get pods -o wide', {answer: addresses, type: 2}]
    who-connects: [{answer: peer-port, type: 6443}]
    block-the-kubelet:
      - 'ssh worker-1 iptables -A INPUT -p tcp --dport 10250 -j DROP'
      - 'kubectl scale deployment web --replicas=6'
    read-a-log: ['kubectl logs {there}', {answer: error-port, type: 10250}]
    your-turn:
      - 'ssh worker-1 iptables -D OUTPUT -p tcp --dport 6443 -j DROP; ssh worker-2 iptables -D INPUT -p tcp --dport 10250 -j DROP'
      - 'kubectl logs report'
      - {answer: orders, type: 3151}
  all-rules:
    ideas-from-borg: [{answer: addresses, type: 2}]
    who-connects: [{answer: peer-port, type: 6443}]
    block-the-kubelet:
      - 'ssh worker-1 iptables -I INPUT -p tcp --dport 10250 -j DROP; kubectl scale deploy/web --replicas 6'
    read-a-log: [{answer: error-port, type: 10250}]
    your-turn:
      - 'for c in INPUT OUTPUT; do ssh worker-1 iptables -D $c -p tcp --dport 6443 -j DROP; ssh worker-2 iptables -D $c -p tcp --dport 10250 -j DROP; done'
      - 'kubectl logs report'
      - {answer: orders, type: 3151}
rejects:
  rule-on-another-machine:
    block-the-kubelet:
      run: ['ssh worker-2 iptables -A INPUT -p tcp --dport 10250 -j DROP', 'kubectl scale deployment web --replicas=6']
      fails: [blocked, six-for-a-minute]
      hint: rule-first
  only-scaled:
    block-the-kubelet:
      run: ['kubectl scale deployment web --replicas=6']
      fails: [blocked, six-for-a-minute]
      hint: rule-first
  the-incoming-rule:
    your-turn:
      run: ['ssh worker-1 iptables -D INPUT -p tcp --dport 6443 -j DROP']
      fails: [worker-1-ready, orders]
      hint: wrong-direction
  restarted-the-kubelet:
    your-turn:
      run: ['ssh worker-1 systemctl restart kubelet']
      fails: [worker-1-ready, orders]
      hint: kubelet-is-fine
