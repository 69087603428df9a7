format: 1
id: a-small-shop
kind: sandbox
minutes: 15
topic: workloads
difficulty: beginner
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup: {apply: [shop.yaml], until: 'size(deployments) == 2 && deployments.all(d, d.status.readyReplicas == d.spec.replicas)'}
subject: {show: service, of: [svc/shop, deploy/shop], path: request, fields: [address, virtual, rule, count], numbers: []}
