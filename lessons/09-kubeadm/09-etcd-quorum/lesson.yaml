format: 1
id: two-out-of-three
minutes: 13
topic: cluster
difficulty: advanced
bullets: [A2.2, A4.5]
requires: [eleven-steps]
teaches: [etcd.election, etcd.quorum]
curriculum: {CKA: [cluster-architecture-installation-and-configuration]}
world: {name: ha, seed: 1, version: 1.37, random: by-purpose}
setup:
  run:
    - 'kubectl create service nodeport web --tcp=80 --node-port=30080'
    - 'kubectl create deployment web --image=nginx --replicas=2'
  until: 'deploy["web"].status.readyReplicas == 2'
names:
  members: 'machines.filter(m, m.startsWith("control-plane") && machines[m].isOn).size()'
  running: 'machines.filter(m, "etcd" in machines[m].daemons).size()'
  leader: 'machines.filter(m, machines[m].raft.role == "leader")'
  follower: 'machines.filter(m, members > 1 && machines[m].raft.role == "follower")'
  dead: 'machines.filter(m, !machines[m].isOn)'
steps:
  - id: a-dead-leader
    subject: {show: lanes, of: nodes, fields: [commands, etcd, election]}
    diagnosis: on-request
    predict:
      id: who-leads
      done: '!machines[start.leader].isOn'
      after: 5s
      options:
        nobody: 'leader == null'
        another: 'machines.filter(m, machines[m].raft.role == "leader").size() == 1'
        both: 'machines.filter(m, machines[m].raft.role == "leader").size() == 2'
      answer: another
    goals:
      - {id: leader-is-off, cel: '!machines[start.leader].isOn'}
      - id: the-others-have-noticed
        cel: 'machines.exists(m, m != start.leader && machines[m].raft.role == "leader")'
    hints:
      - {id: ask-etcd}
      - {id: only-drained, when: 'dead == null && nodes.exists(n, n.spec.unschedulable)'}
      - {id: not-the-leader, when: 'machines.exists(m, m != start.leader && !machines[m].isOn)'}
    wait: 5s
  - id: business-as-usual
    subject: {show: lanes, of: nodes, path: history, fields: [commands, etcd], laterFields: [quorum]}
    diagnosis: on-request
    goals:
      - {id: it-is-written, cel: 'members in [2] && nodes.exists(n, "mood" in n.metadata.labels)'}
    hints:
      - {id: a-moment}
    wait: 5s
  - id: the-last-one
    subject: {show: lanes, of: nodes, fields: [commands, etcd], laterFields: [quorum]}
    diagnosis: on-request
    predict:
      id: all-alone
      done: 'members < 2'
      after: 5s
      options:
        rules-alone: 'leader != null'
        steps-down: 'leader == null'
      answer: steps-down
    goals:
      - {id: one-is-left, cel: 'members == 1'}
      - {id: page-answers, traffic: {to: svc/web, success: '>0'}, needs: [one-is-left]}
    hints:
      - {id: plug-first}
    wait: 5s
  - id: a-majority
    subject: {show: lanes, of: nodes, fields: [commands, etcd, election], laterFields: [quorum]}
    goals:
      - {id: somebody-leads, cel: 'machines.exists(m, machines[m].raft.role == "leader") && members >= 2'}
    hints:
      - {id: count-again}
      - {id: any-of-them}
      - {id: that-is-a-write, when: 'typed.exists(t, t.matches("delete no|member remove"))'}
      - {id: it-is-not-ill, when: 'typed.exists(t, t.matches("restart|reboot"))'}
    quiz:
      id: and-with-four
      options: [one, two, three]
      answer: one
    wait: 20s
  - id: your-turn
    subject: {show: lanes, of: nodes, fields: [commands, etcd, quorum]}
    edition: 2
    setup:
      run:
        - {do: mend-cable, machine: control-plane-1}
        - {do: mend-cable, machine: control-plane-2}
        - {do: mend-cable, machine: control-plane-3}
        - 'for n in 1 2 3; do ipmitool -H control-plane-$n power on; done; sleep 30'
        - 'ssh control-plane-2 "systemctl disable kubelet; reboot"'
        - 'ssh control-plane-3 mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 25'
    goals:
      - {id: quorum-is-back, cel: 'machines.exists(m, machines[m].raft.role == "leader") && running >= 2'}
      - id: all-members-run
        cel: 'machines.filter(m, machines[m].raft.role in ["leader", "follower"]).size() == 3'
      - id: starts-at-boot
        cel: '[1, 2, 3].all(n, "/etc/systemd/system/multi-user.target.wants/kubelet.service" in machines["control-plane-" + string(n)].files)'
      - {id: web-is-scaled, assert: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {readyReplicas: 3}}}
    hints:
      - {id: which-members, for: [all-members-run]}
      - {id: what-etcd-needs, for: [all-members-run, starts-at-boot]}
      - {id: where-is-the-file, for: [all-members-run, starts-at-boot]}
      - {id: reboot-is-no-fix, when: 'typed.exists(t, t.matches("reboot|power (cycle|reset)")) && !typed.exists(t, t.matches("enable|etcd.yaml")) && running < 2'}
      - id: wrong-directory
        when: '"/etc/kubernetes/etcd.yaml" in machines["control-plane-3"].files && !("/etc/kubernetes/manifests/etcd.yaml" in machines["control-plane-3"].files)'
      - {id: no-spare-member, when: 'running == 2 && deploy["web"].status.readyReplicas == 3'}
    wait: 60s
solutions:
  as-taught:
    a-dead-leader: [{do: power-off, machine: '{leader}'}]
    business-as-usual: ['kubectl label node worker-1 mood=calm']
    the-last-one: ['ssh {follower} poweroff', {wait: 3s}, 'curl -s http://worker-1:30080 | grep title']
    a-majority: ['ipmitool -H {dead} power on']
    your-turn:
      - 'ssh control-plane-2 systemctl status kubelet'
      - 'ssh control-plane-2 systemctl enable --now kubelet'
      - 'ssh control-plane-3 ls /etc/kubernetes/manifests /root'
      - 'ssh control-plane-3 mv /root/etcd.yaml /etc/kubernetes/manifests/'
      - {wait: 20s}
      - 'kubectl scale deployment web --replicas=3'
  other-ways:
    a-dead-leader: ['ssh {leader} poweroff']
    business-as-usual: ['kubectl label nodes --all mood=calm']
    the-last-one: ['ipmitool -H {follower} power off && curl worker-2:30080']
    a-majority: [{do: power-on, machine: '{dead}'}]
    your-turn:
      - >-
        ssh control-plane-3 cp /root/etcd.yaml /etc/kubernetes/manifests/ && ssh control-plane-2 "systemctl enable kubelet; systemctl start kubelet"
        && sleep 20 && kubectl patch deployment web -p '{"spec": {"replicas": 3}}'
rejects:
  a-follower:
    a-dead-leader:
      run: [{do: power-off, machine: '{follower}'}]
      fails: [leader-is-off, the-others-have-noticed]
      hint: not-the-leader
  cordoned-it:
    a-dead-leader:
      run: ['kubectl cordon {leader}']
      fails: [leader-is-off, the-others-have-noticed]
      hint: only-drained
  struck-them-off:
    a-majority:
      run: ['kubectl delete node {dead}  # ^C after 5s']
      fails: [somebody-leads]
      hint: that-is-a-write
  shook-the-last-one:
    a-majority:
      run: ['for n in 1 2 3; do ssh control-plane-$n systemctl restart kubelet; done']
      fails: [somebody-leads]
      hint: it-is-not-ill
  rebooted-it:
    your-turn:
      run: ['ssh control-plane-2 reboot']
      fails: [quorum-is-back, all-members-run, starts-at-boot, web-is-scaled]
      hint: reboot-is-no-fix
  only-the-quorum:
    your-turn:
      run:
        - 'ssh control-plane-2 systemctl start kubelet'
        - 'ssh control-plane-3 mv /root/etcd.yaml /etc/kubernetes/'
        - {wait: 20s}
        - 'kubectl scale deployment web --replicas=3'
      fails: [all-members-run, starts-at-boot]
      hint: no-spare-member
