format: 1
id: control-plane-demo
kind: demo
minutes: 10
topic: cluster
difficulty: intermediate
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [web.yaml]
  run: ['kubectl label node control-plane worker-2 disk=ssd']
  until: '"disk" in no["worker-2"].metadata.labels'
names:
  host: 'machines["control-plane"]'
  pod: 'pods'
steps:
  - id: stop-two-components
    subject: {show: files, files: ['control-plane:/etc/kubernetes/manifests'], fields: [static-pods], numbers: []}
    goals:
      - {id: both-stopped, cel: '!("kube-scheduler" in host.daemons) && !("kube-controller-manager" in host.daemons)'}
    wait: 15s
  - id: create-a-deployment
    subject: {show: exchange, of: deploy/web, fields: [objects, stage, etcd]}
    predict:
      id: what-kubectl-prints
      done: '"web" in deploy'
      options: {created: '"web" in deploy', error: '!("web" in deploy)', waits: 'false'}
      answer: created
    goals:
      - {id: is-stored, cel: '"web" in deploy && size(pods) == 0', holdFor: 2s}
    wait: 10s
  - id: start-the-controllers
    subject: {show: exchange, of: [deploy/web, pods], fields: [objects, controllers, watch]}
    predict:
      id: how-far
      done: 'size(pods) > 0'
      after: 2s
      options:
        nothing: 'size(pods) == 0'
        pending: 'pods.exists(p, p.spec.nodeName == "")'
        running: 'pods.exists(p, p.spec.nodeName != "")'
      answer: pending
    goals:
      - {id: pod-exists, cel: 'size(pods) == 1 && pod.spec.nodeName == ""', holdFor: 2s}
    camera:
      - {cue: waits-for-lease, when: '"kube-controller-manager" in host.daemons', speed: 3}
    wait: 40s
  - id: start-the-scheduler
    subject: {show: exchange, of: [deploy/web, pods], fields: [objects, scheduler, kubelet, watch]}
    goals:
      - {id: pod-runs, cel: 'isReady(deploy["web"])'}
    camera:
      - {cue: waits-for-lease, when: '"kube-scheduler" in host.daemons', speed: 3}
    wait: 40s
  - id: filter-the-nodes
    subject: {show: placement, of: [deploy/web, node/control-plane], path: fit, fields: [labels, taints], laterFields: [verdicts], numbers: []}
    goals:
      - {id: two-run, cel: 'isReady(deploy["web"], 2)'}
    wait: 15s
  - id: lose-the-control-plane
    subject: {show: pod, of: '{pod}', fields: [kubelet, restarts, record], numbers: []}
    predict:
      id: who-restarts
      done: &crashed '!host.isOn && size(runningContainersOf(deploy["web"])) < 2'
      after: 3s
      options:
        restarted: &both-run 'size(runningContainersOf(deploy["web"])) == 2'
        stays-down: 'size(runningContainersOf(deploy["web"])) < 2'
      answer: restarted
    goals:
      - {id: has-crashed, eventually: *crashed}
      - {id: runs-again, cel: *both-run, needs: [has-crashed], holdFor: 3s}
    wait: 20s
solutions:
  shown:
    stop-two-components:
      - 'ssh control-plane "cd /etc/kubernetes/manifests; mv kube-scheduler.yaml kube-controller-manager.yaml /root"'
    create-a-deployment: ['kubectl create -f web.yaml --as=guest', 'kubectl create -f web.yaml']
    start-the-controllers: ['ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests']
    start-the-scheduler: ['ssh control-plane mv /root/kube-scheduler.yaml /etc/kubernetes/manifests']
    filter-the-nodes: ['kubectl scale deployment web --replicas=2']
    lose-the-control-plane: [{do: power-off, machine: control-plane}, {do: kill-container, pod: '{pod}', container: nginx}]
