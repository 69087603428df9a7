format: 1
id: upgrade-a-cluster
minutes: 15
topic: cluster
difficulty: advanced
bullets: [A4.4]
requires: [the-second-machine, namespaces]
teaches: [kubeadm.upgrade, version-skew, pod-disruption-budget]
curriculum: {CKA: [cluster-architecture-installation-and-configuration]}
world:
  name: three-nodes
  seed: 1
  version: 1.36.6
  random: by-purpose
setup:
  apply: [web.yaml]
  until: 'deploy["web"].status.readyReplicas == 4'
names:
  packages: 'machines["control-plane"].files["/var/lib/dpkg/status"]'
  upgraded: 'size(nodes.filter(n, n.status.nodeInfo.kubeletVersion == "v1.37.4"))'
  # The workers whose kubelet package is new.
  installed: >-
    {"worker-1": machines["worker-1"].files["/var/lib/dpkg/status"].matches("Package: kubelet\n(.+\n)*Version: 1.37.4"),
    "worker-2": machines["worker-2"].files["/var/lib/dpkg/status"].matches("Package: kubelet\n(.+\n)*Version: 1.37.4")}
  drained: '{"nodes": nodes.filter(n, n.spec.unschedulable && podsOf(deploy["web"]).all(p, p.spec.nodeName != n.metadata.name)).map(n, n.metadata.name)}'
steps:
  - id: upgrade-kubeadm
    subject:
      show: files
      files: ['control-plane:/etc/apt/sources.list.d/kubernetes.list#stable']
      fields: [lines, packages]
      numbers: []
    reveal: [kubelet]
    goals:
      - {id: new-kubeadm, cel: 'packages.matches("Package: kubeadm\n(.+\n)*Version: 1.37.4")'}
    hints:
      - {id: update-first}
      - {id: old-repository, when: 'typed.exists(t, t.matches("install.* kubeadm")) && !typed.exists(t, t.contains("sources.list")) && machines["control-plane"].files["/etc/apt/sources.list.d/kubernetes.list"].contains("v1.36")'}
      - {id: still-held, when: 'typed.exists(t, t.matches("install.* kubeadm")) && !typed.exists(t, t.matches("unhold|change-held"))'}
    wait: 5s
  - id: upgrade-the-control-plane
    subject: {show: placement, of: [nodes], fields: [version], numbers: []}
    reveal: [kubelet]
    predict:
      id: node-versions
      done: 'machines["control-plane"].kubeadm.outcome == "done" && machines["control-plane"].files["/etc/kubernetes/manifests/kube-scheduler.yaml"].contains("v1.37.4")'
      after: 2s
      options:
        all: 'upgraded == 3'
        one: 'upgraded == 1'
        none: 'upgraded == 0'
      ordered: true
      answer: none
    goals:
      - id: applied
        cel: 'machines["control-plane"].kubeadm.outcome == "done" && machines["control-plane"].files["/etc/kubernetes/manifests/kube-scheduler.yaml"].contains("v1.37.4")'
    hints:
      - {id: takes-a-minute}
    wait: 5s
  - id: upgrade-the-kubelet
    subject: {show: placement, of: [nodes], fields: [version], numbers: []}
    reveal: [kubelet]
    goals:
      - id: drained
        eventually: 'no["control-plane"].spec.unschedulable && packages.matches("Package: kubelet\n(.+\n)*Version: 1.37.4")'
      - {id: new-kubelet, cel: 'no["control-plane"].status.nodeInfo.kubeletVersion == "v1.37.4" && !no["control-plane"].spec.unschedulable'}
    hints:
      - {id: like-kubeadm}
      - {id: still-cordoned, when: 'no["control-plane"].spec.unschedulable && upgraded > 0 && size(typed) > 0 && typed[size(typed) - 1].contains("get no")'}
    wait: 10s
  - id: disruption-budget
    subject: {show: placement, of: [deploy/web, pdb/web], fields: [budget], numbers: []}
    goals:
      - {id: has-budget, outline: pdb/web, cel: 'pdb["web"].status.expectedPods == 4 && pdb["web"].status.desiredHealthy == 3'}
      - {id: worker-1-drained, cel: 'no["worker-1"].spec.unschedulable && pods.all(p, p.spec.nodeName != "worker-1")'}
      - {id: three-stay-ready, always: 'deploy["web"].status.readyReplicas >= 3'}
    hints:
      - {id: budget-then-drain}
      - {id: too-few-were-ready, when: 'deploy["web"].status.readyReplicas < 3'}
    wait: 10s
  - id: your-turn
    subject: {show: placement, of: [nodes, deploy/web], fields: [version], numbers: []}
    reveal: [kubelet]
    setup:
      run:
        - 'kubectl delete pdb --all; kubectl create pdb web --selector=app=web --min-available=3'
        - 'kubectl uncordon worker-2; kubectl apply -f web.yaml; kubectl drain worker-1 --ignore-daemonsets --force --timeout=60s'
      until: 'deploy["web"].status.readyReplicas == 4'
    goals:
      - id: kubeadm-ran
        cel: >-
          ["worker-1", "worker-2"].all(w, machines[w].kubeadm.command == "upgrade" && machines[w].kubeadm.outcome == "done"
          && machines[w].files["/var/lib/dpkg/status"].matches("Package: kubeadm\n(.+\n)*Version: 1.37.4"))
      # `until` is evaluated first, so the node must be drained at the moment of the installation.
      - id: worker-1-drained
        never: 'installed["worker-1"] && !start.machines["worker-1"].files["/var/lib/dpkg/status"].matches("Package: kubelet\n(.+\n)*Version: 1.37.4")'
        until: 'installed["worker-1"] && "worker-1" in drained.nodes'
      - id: worker-2-drained
        never: 'installed["worker-2"] && !start.machines["worker-2"].files["/var/lib/dpkg/status"].matches("Package: kubelet\n(.+\n)*Version: 1.37.4")'
        until: 'installed["worker-2"] && "worker-2" in drained.nodes'
      - {id: all-upgraded, cel: 'upgraded == 3 && nodes.all(n, !n.spec.unschedulable)'}
      - {id: web-stays-up, always: 'deploy["web"].status.readyReplicas >= 3'}
    hints:
      - {id: the-order}
      - {id: version-not-found}
      - id: old-repository
        when: >-
          typed.exists(t, t.matches("worker-1.*install.* kubeadm") && !t.contains("sources.list")) && machines["worker-1"].files["/etc/apt/sources.list.d/kubernetes.list"].contains("v1.36")
          || typed.exists(t, t.matches("worker-2.*install.* kubeadm") && !t.contains("sources.list")) && machines["worker-2"].files["/etc/apt/sources.list.d/kubernetes.list"].contains("v1.36")
      - {id: both-cordoned, when: 'no["worker-1"].spec.unschedulable && no["worker-2"].spec.unschedulable'}
    wait: 10s
solutions:
  as-documented:
    upgrade-kubeadm:
      - 'ssh control-plane "sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-mark unhold kubeadm && apt-get install -y kubeadm=1.37.4-1.1 && apt-mark hold kubeadm"'
    upgrade-the-control-plane: ['ssh control-plane kubeadm upgrade apply v1.37.4 -y']
    upgrade-the-kubelet:
      - >-
        kubectl drain control-plane --ignore-daemonsets && ssh control-plane "apt-mark unhold kubelet kubectl
        && apt-get install -y kubelet=1.37.4-1.1 kubectl=1.37.4-1.1 && apt-mark hold kubelet kubectl
        && systemctl daemon-reload && systemctl restart kubelet" && kubectl uncordon control-plane
    disruption-budget:
      - 'kubectl create pdb web --selector=app=web --min-available=3 && kubectl drain worker-1 --ignore-daemonsets'
    your-turn:
      - >-
        for w in worker-1 worker-2; do
        ssh $w "sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-mark unhold kubeadm kubelet kubectl && apt-get install -y kubeadm=1.37.4-1.1 && kubeadm upgrade node";
        kubectl drain $w --ignore-daemonsets;
        ssh $w "apt-get install -y kubelet=1.37.4-1.1 kubectl=1.37.4-1.1 && apt-mark hold kubeadm kubelet kubectl && systemctl daemon-reload && systemctl restart kubelet";
        kubectl uncordon $w; done
  shorter:
    upgrade-kubeadm: ['ssh control-plane "sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y --allow-change-held-packages kubeadm"']
    upgrade-the-control-plane: ['ssh control-plane kubeadm upgrade apply 1.37.4 --yes']
    upgrade-the-kubelet:
      - 'kubectl drain control-plane --ignore-daemonsets; ssh control-plane "apt-get install -y --allow-change-held-packages kubelet; systemctl restart kubelet"; kubectl uncordon control-plane'
    disruption-budget:
      - 'kubectl create pdb web --selector=app=web --max-unavailable=1; kubectl drain worker-1 --ignore-daemonsets'
    your-turn:
      - >-
        for w in worker-1 worker-2; do kubectl drain $w --ignore-daemonsets;
        ssh $w "sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y --allow-change-held-packages kubeadm kubelet; kubeadm upgrade node; systemctl restart kubelet";
        kubectl uncordon $w; done
rejects:
  kept-the-repository:
    upgrade-kubeadm:
      run: ['ssh control-plane "apt-get update; apt-mark unhold kubeadm; apt-get install -y kubeadm=1.37.4-1.1"']
      fails: [new-kubeadm]
      hint: old-repository
  left-it-held:
    upgrade-kubeadm:
      run: ['ssh control-plane "sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y kubeadm=1.37.4-1.1"']
      fails: [new-kubeadm]
      hint: still-held
  forgot-to-uncordon:
    upgrade-the-kubelet:
      run: ['kubectl cordon control-plane; ssh control-plane "apt-get install -y --allow-change-held-packages kubelet; systemctl restart kubelet"; sleep 3', 'kubectl get nodes']
      fails: [new-kubelet]
      hint: still-cordoned
  drained-without-a-budget:
    disruption-budget:
      run: ['kubectl drain worker-1 --ignore-daemonsets']
      fails: [has-budget, three-stay-ready]
      hint: too-few-were-ready
  kept-a-workers-repository:
    your-turn:
      run: ['ssh worker-1 "apt-get update; apt-get install -y kubeadm=1.37.4-1.1"']
      fails: [kubeadm-ran, worker-1-drained, worker-2-drained, all-upgraded]
      hint: old-repository
  drained-both:
    your-turn:
      run: ['kubectl drain worker-2 --ignore-daemonsets --timeout=10s']
      fails: [kubeadm-ran, worker-1-drained, worker-2-drained, all-upgraded]
      hint: both-cordoned
