format: 1
id: packet-demo
kind: demo
minutes: 10
topic: networking
difficulty: intermediate
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [pods.yaml]
  until: 'size(pods) == 3 && pods.all(p, isReady(p))'
names:
  near: 'po["cache"].status.podIP'
  far: 'po["web"].status.podIP'
steps:
  - id: on-one-node
    subject: {show: overlay, of: [pod/client, pod/cache], path: devices, fields: [packet], numbers: []}
    goals:
      - {id: answered, cel: 'requests.exists(r, r.pod == "cache" && r.status == 200)'}
    wait: 10s
  - id: between-nodes
    subject: {show: overlay, of: [pod/client, pod/web], fields: [protocol], numbers: []}
    goals:
      - {id: answered, cel: &web-answered 'requests.exists(r, r.pod == "web" && r.status == 200)'}
    wait: 10s
  - id: through-a-service
    subject: {show: overlay, of: [pod/client, pod/web], path: devices, fields: [packet, rules], numbers: []}
    goals:
      - {id: answered, cel: *web-answered}
    wait: 10s
  - id: from-outside
    subject: {show: overlay, of: [machine/laptop, machine/worker-1, pod/web], path: devices, fields: [], laterFields: [packet, masquerade], numbers: []}
    predict:
      id: who-answers
      done: 'size(requests) > 0'
      options:
        refused: 'requests.all(r, r.status == 0)'
        laptop: 'requests.exists(r, r.status == 200 && r.body.contains("RemoteAddr: 192.168."))'
        node: 'requests.exists(r, r.status == 200 && r.body.contains("RemoteAddr: 10.244."))'
      answer: node
    goals:
      - {id: answered, cel: *web-answered}
    wait: 10s
  - id: delete-kube-proxy
    subject: {show: placement, of: ['pods -n kube-system -l k8s-app=kube-proxy', nodes], fields: [], numbers: []}
    goals:
      - {id: proxy-is-gone, cel: '!allPods.exists(p, p.metadata.name.startsWith("kube-proxy"))'}
    wait: 15s
  - id: without-kube-proxy
    subject: {show: overlay, of: [pod/client, pod/web], path: devices, fields: [], laterFields: [rules, packet], numbers: []}
    predict:
      id: does-it-answer
      done: 'size(requests) > 0'
      options:
        answers: *web-answered
        fails: 'requests.all(r, r.status == 0)'
      answer: answers
    goals:
      - {id: answered, cel: *web-answered}
    wait: 15s
  - id: block-the-tunnel
    subject: {show: overlay, of: [pod/client, pod/web], fields: [protocol], numbers: []}
    predict:
      id: what-fails
      done: 'size(requests) > 0'
      options:
        nothing: *web-answered
        request: 'requests.all(r, r.status == 0) && isReady(no["worker-2"])'
        node: 'requests.all(r, r.status == 0) && !isReady(no["worker-2"])'
      answer: request
    goals:
      - {id: is-dropped, cel: 'requests.exists(r, r.status == 0)'}
      - {id: looked, history: {used: [kubectl get nodes]}}
    wait: 15s
solutions:
  shown:
    on-one-node: ['kubectl exec client -- curl -s {near} | grep -e Hostname -e RemoteAddr']
    between-nodes: ['kubectl exec client -- curl -s {far} | grep -e Hostname -e RemoteAddr']
    through-a-service: [&service 'kubectl exec client -- curl -s 10.96.0.50 | grep -e Hostname -e RemoteAddr']
    from-outside: ['curl -s worker-1:30080 | grep -e Hostname -e RemoteAddr']
    delete-kube-proxy: ['kubectl delete daemonset kube-proxy -n kube-system']
    without-kube-proxy: [*service]
    block-the-tunnel:
      - 'ssh worker-2 iptables -I INPUT -p udp --dport 8472 -j DROP'
      - 'kubectl exec client -- curl -sS -m 2 {far}'
      - 'kubectl get nodes'
