format: 1
id: cloud-native
minutes: 15
topic: basics
difficulty: beginner
bullets: [K4.1, K4.2, K4.3]
requires: [borg-and-kubernetes]
teaches: [cncf, oci, observability, community]
curriculum: {KCNA: [cloud-native-architecture]}
world:
  name: three-nodes
  seed: 1
  version: 1.37
  random: by-purpose
setup: {}
names:
  served: 'endpointslices.filter(e, e.metadata.labels["kubernetes.io/service-name"] == "shop").map(e, e.endpoints.filter(p, p.conditions.ready).size())'
  oldPod: 'po["shop-by-hand"]'
steps:
  - id: many-projects
    subject:
      of: [pod/kube-apiserver-control-plane -n kube-system, pod/etcd-control-plane -n kube-system, deploy/coredns -n kube-system, ds/kube-flannel-ds -n kube-flannel]
      fields: []
      laterFields: [image]
    goals:
      - {id: etcd-version, answer: {type: text, cel: 'answer.trim().matches("^v?3[.][0-9]+") && allPods.exists(p, p.spec.containers[0].image.contains("/etcd:" + answer.trim().replace("v", "")))'}}
    hints:
      - {id: after-the-colon}
    wait: 2s
  - id: open-standards
    subject: {show: machines, of: [machine/worker-1, machine/worker-2, pod/web], fields: [daemons, docker]}
    diagram: {show: machine, of: machine/worker-1}
    predict:
      id: without-docker
      done: 'po["web"].status.phase == "Running"'
      options:
        fails: 'po["web"].status.phase != "Running"'
        installs: 'po["web"].status.containerStatuses.exists(c, c.containerID.startsWith("docker://"))'
        runs: 'po["web"].status.containerStatuses.exists(c, c.containerID.startsWith("containerd://"))'
      answer: runs
    goals:
      - {id: web-runs, cel: 'po["web"].status.phase == "Running" && po["web"].spec.containers[0].image.endsWith("nginx:1.30")'}
    hints:
      - {id: run-the-pod}
    wait: 10s
  - id: logs-metrics-traces
    subject: none
    goals:
      - {id: pod-count, answer: {type: number, cel: 'answer == size(allPods)'}}
    hints:
      - {id: find-the-line}
    quiz:
      id: which-signal
      type: match
      answer: {growing: metrics, crashed: logs, slow: traces}
    wait: 2s
  - id: the-community
    subject: none
    questions:
      - id: who-decides
        options: [cncf, google, sig]
        answer: sig
      - id: feature-stages
        type: order
        answer: [proposal, alpha, beta, stable]
  - id: your-turn
    subject: {of: [svc/shop, deploy/shop, pod/shop-by-hand], fields: [spec.replicas, pods], laterFields: [selector], numbers: []}
    setup:
      apply: [by-hand.yaml]
      run: ['kubectl delete pod web --ignore-not-found', 'rm by-hand.yaml']
      until: 'served == 1'
    open: shop.yaml
    goals:
      - id: in-a-manifest
        cel: >-
          fromYaml(files["shop.yaml"]).exists(d, d.kind == "Deployment" && d.metadata.name == "shop" && d.spec.replicas == 3
          && podSpecOf(d).containers.exists(c, c.image == "gcr.io/kuar-demo/kuard-amd64:green") && selects(svc["shop"].spec.selector, d.spec.template))
      - id: three-replicas
        outline: deploy/shop
        cel: >-
          isReady(deploy["shop"], 3) && podSpecOf(deploy["shop"]).containers.exists(c, c.image == "gcr.io/kuar-demo/kuard-amd64:green")
          && selects(svc["shop"].spec.selector, deploy["shop"].spec.template) && served >= 3
      - {id: old-pod-is-gone, cel: '!("shop-by-hand" in po) || has(oldPod.metadata.deletionTimestamp)'}
      - {id: always-served, always: 'served >= 1'}
      - {id: shop-answers, request: {to: svc/shop, port: 80}}
    hints:
      - {id: read-the-pod, for: [three-replicas]}
      - {id: generate-the-manifest, for: [in-a-manifest, three-replicas]}
      - {id: labels-differ, when: 'deploy["shop"].status.readyReplicas == 3 && served == 1 && !selects(svc["shop"].spec.selector, deploy["shop"].spec.template)'}
      - {id: deleted-too-early, when: '!("shop" in svc) || served == 0'}
    wait: 20s
solutions:
  written:
    many-projects: [{answer: etcd-version, type: 3.7.0-0}]
    open-standards: ['kubectl run web --image=nginx:1.30']
    logs-metrics-traces: [{answer: pod-count, type: 13}]
    your-turn:
      - {write: shop.yaml, from: solutions/shop.yaml}
      - 'kubectl apply -f shop.yaml'
      - 'kubectl rollout status deployment/shop'
      - 'kubectl delete pod shop-by-hand'
  generated:
    many-projects: [{answer: etcd-version, type: v3.7.0}]
    open-standards: ['kubectl run web --image=docker.io/library/nginx:1.30']
    logs-metrics-traces: [{answer: pod-count, type: 13}]
    your-turn:
      - "kubectl create deployment shop --image=gcr.io/kuar-demo/kuard-amd64:green --replicas=3 --dry-run=client -o yaml | sed 's/app: shop/app: storefront/' > shop.yaml && kubectl apply -f shop.yaml"
      - {wait: 12s}
      - 'kubectl delete pod shop-by-hand --now'
rejects:
  deleted-the-service:
    your-turn:
      run: ['kubectl delete service shop']
      fails: [in-a-manifest, three-replicas, old-pod-is-gone, always-served]
      hint: deleted-too-early
  generated-labels:
    your-turn:
      run: ['kubectl create deployment shop --image=gcr.io/kuar-demo/kuard-amd64:green --replicas=3']
      fails: [in-a-manifest, three-replicas, old-pod-is-gone]
      hint: labels-differ
  deleted-first:
    your-turn:
      run: ['kubectl delete pod shop-by-hand', {wait: 3s}, {write: shop.yaml, from: solutions/shop.yaml}, 'kubectl apply -f shop.yaml']
      fails: [always-served]
      hint: deleted-too-early
