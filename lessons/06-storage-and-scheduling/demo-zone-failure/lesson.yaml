format: 1
id: zone-failure-demo
kind: demo
minutes: 10
topic: cluster
difficulty: advanced
world: {name: fleet-600, seed: 1, version: 1.37, random: by-purpose}
# Hollow nodes answer no request. So visitors get a site on the two real workers, one in each zone.
setup:
  apply: [shop.yaml, web.yaml]
  run: ['kubectl label node worker-2 topology.kubernetes.io/zone=zone-b --overwrite']
  until: 'deploy["web"].status.readyReplicas == 600 && allDeployments.byName("shop", "shop").status.readyReplicas == 2'
  visitors: {to: svc/shop, namespace: shop, rate: 4}
# While many Pods change, expressions read the Deployment's status: `pods` is built again after each write.
names:
  serving: 'deploy["web"].status.readyReplicas'
subject: {show: placement, of: deploy/web, path: zones, fields: []}
steps:
  - id: two-zones
    goals:
      - {id: nodes-listed, history: {used: [kubectl get nodes]}}
  - id: power-failure
    predict:
      id: how-many-move
      done: 'serving < 600'
      after: 390s
      options:
        all: 'size(pods) >= 850'
        half: 'size(pods) >= 700 && size(pods) < 850'
        few: 'size(pods) < 700'
      ordered: true
      answer: few
    camera:
      - {cue: leases-expire, when: 'serving < 600', speed: 5}
      - {cue: toleration-runs, when: 'serving < 320', speed: 30}
    goals:
      - {id: half-are-ready, eventually: 'serving < 320'}
      - {id: some-replaced, cel: 'size(pods) > 600', holdFor: 70s, needs: [half-are-ready]}
    wait: 8m
  - id: out-of-service
    goals:
      - {id: all-are-ready, cel: 'serving == 600', holdFor: 25s}
solutions:
  shown:
    two-zones: ['kubectl get nodes worker-1 worker-2 hollow-598 -L topology.kubernetes.io/zone']
    power-failure: [{do: power-off, machine: zone-b}, {do: power-off, machine: worker-2}]
    out-of-service:
      - 'kubectl taint nodes -l topology.kubernetes.io/zone=zone-b node.kubernetes.io/out-of-service:NoExecute | wc -l'
