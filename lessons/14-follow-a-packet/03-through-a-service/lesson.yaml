format: 1
id: packet-through-a-service
minutes: 15
topic: networking
difficulty: advanced
requires: [packet-between-nodes]
teaches: [service.iptables, service.dnat, service.conntrack]
curriculum: {CKA: [services-and-networking, troubleshooting]}
bullets: [A5.1, A5.3]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [client.yaml, web.yaml]
  until: 'isReady(po["client"]) && isReady(deploy["web"], 2)'
names:
  endpoint: 'podsOf(deploy["web"])[0].status.podIP'
steps:
  - id: find-the-rule
    subject: {show: overlay, of: [pod/client, deploy/web], path: devices, fields: [], laterFields: [rules, packet], numbers: [rules, packet]}
    predict:
      id: where-replaced
      done: 'requests.exists(r, r.from == "client" && r.service == "web")'
      options: {sender: 'requests.exists(r, r.service == "web")', receiver: 'false', control-plane: 'false'}
      answer: sender
    goals:
      - {id: service-answered, cel: 'requests.exists(r, r.from == "client" && r.service == "web" && r.status == 200)'}
      - {id: listed-the-chain, history: {used: [iptables nat KUBE-SERVICES]}}
    hints:
      - {id: look-for-the-comment}
      - {id: not-from-the-laptop, when: 'typed.exists(t, t.matches("^curl .*10[.]96[.]0[.]50"))'}
    wait: 5s
  - id: follow-the-jumps
    subject: {show: overlay, of: [pod/client, deploy/web], path: devices, fields: [earlier], laterFields: [rules, chain, packet], numbers: [rules, packet]}
    goals:
      - {id: listed-the-service, history: {used: [iptables nat KUBE-SVC-LOLE4ISW44XBNF3G]}}
      - id: name-an-endpoint
        needs: [listed-the-service]
        answer: {type: text, cel: 'podsOf(deploy["web"]).exists(p, answer.trim() in [p.status.podIP, p.status.podIP + ":80"])'}
    hints:
      - {id: copy-the-name}
      - {id: table-is-missing, when: 'typed.exists(t, t.matches("iptables .*KUBE-S(VC|EP)") && !t.contains("nat"))'}
    quiz:
      id: three-endpoints
      options: [equal, growing, halves]
      answer: growing
    wait: 5s
  - id: follow-the-reply
    subject: {show: overlay, of: [pod/client, deploy/web], path: devices, fields: [packet], laterFields: [conntrack, reply], numbers: [packet, conntrack, reply]}
    predict:
      id: reply-source
      done: 'requests.exists(r, r.from == "client" && r.service == "web")'
      options: {service: 'requests.exists(r, r.status == 200)', pod: 'false', node: 'false'}
      answer: service
    goals:
      - {id: asked-again, cel: 'requests.exists(r, r.from == "client" && r.service == "web" && r.status == 200)'}
      - {id: listed-the-entry, history: {used: [conntrack -L 10.96.0.50]}}
    hints:
      - {id: two-minutes}
    wait: 5s
  - id: remove-the-endpoints
    subject: {show: overlay, of: [pod/client, deploy/web], path: devices, fields: [packet], laterFields: [drop], numbers: [packet, drop]}
    goals:
      - {id: no-endpoints, cel: 'deploy["web"].spec.replicas == 0'}
      - {id: request-failed, cel: 'requests.exists(r, r.from == "client" && r.status == 0 && r.service == "web")'}
      - {id: listed-the-filter, history: {used: [iptables filter KUBE-SERVICES]}}
    hints:
      - {id: scale-then-ask}
    wait: 10s
  - id: your-turn
    subject: {show: overlay, of: [pod/checkout, pod/stock], path: devices, fields: [packet], laterFields: [drop], numbers: [packet, drop]}
    setup:
      files: [stock.yaml, {path: /tmp/checkout.yaml, from: checkout.yaml}]
      run:
        - 'kubectl apply -f stock.yaml'
        - 'kubectl wait --for=condition=Ready pod/stock --timeout=2m'
        - 'ssh worker-2 sudo iptables -I FORWARD -d $(kubectl get pod stock -o jsonpath=''{.status.podIP}'') -p tcp --dport 80 -j DROP'
        - 'kubectl apply -f /tmp/checkout.yaml'
        - 'kubectl wait --for=condition=Ready pod/checkout --timeout=2m'
        - 'sleep 3'
      until: 'isReady(po["checkout"])'
    goals:
      - {id: stock-answers, cel: 'requests.exists(r, r.from == "checkout" && r.service == "stock" && r.status == 200)'}
      - {id: same-pod, cel: 'po["stock"].metadata.uid == start.po["stock"].metadata.uid'}
    hints:
      - {id: was-it-translated}
      - {id: last-device}
      - {id: read-the-filter}
      - {id: other-number, when: 'typed.exists(t, t.matches("iptables .*-D FORWARD [2-9]"))'}
      - {id: pod-deleted, when: '!("stock" in po) || po["stock"].metadata.uid != start.po["stock"].metadata.uid'}
    wait: 20s
solutions:
  delete-by-number:
    find-the-rule:
      - 'kubectl exec client -- curl -s 10.96.0.50'
      - 'ssh worker-1 sudo iptables -t nat -S KUBE-SERVICES'
    follow-the-jumps:
      - 'ssh worker-1 sudo iptables -t nat -n -L KUBE-SVC-LOLE4ISW44XBNF3G'
      - {answer: name-an-endpoint, type: '{endpoint}'}
    follow-the-reply:
      - 'kubectl exec client -- curl -s 10.96.0.50'
      - 'ssh worker-1 sudo conntrack -L -d 10.96.0.50'
    remove-the-endpoints:
      - 'kubectl scale deployment web --replicas=0'
      - {wait: 5s}
      - 'kubectl exec client -- curl -sS -m 2 10.96.0.50'
      - 'ssh worker-1 sudo iptables -t filter -S KUBE-SERVICES'
    your-turn:
      - 'ssh worker-2 sudo iptables -D FORWARD 1'
  delete-by-rule:
    find-the-rule:
      - 'kubectl exec client -- wget -qO- 10.96.0.50'
      - 'ssh worker-1 sudo iptables -t nat -n -L KUBE-SERVICES'
    follow-the-jumps:
      - 'ssh worker-1 sudo iptables -t nat -S KUBE-SVC-LOLE4ISW44XBNF3G'
      - {answer: name-an-endpoint, type: '{endpoint}:80'}
    follow-the-reply:
      - 'kubectl exec client -- curl -s web'
      - 'ssh worker-1 sudo conntrack -L -p tcp -d 10.96.0.50'
    remove-the-endpoints:
      - 'kubectl scale deployment web --replicas=0'
      - {wait: 5s}
      - 'kubectl exec client -- curl -sS -m 2 10.96.0.50'
      - 'ssh worker-1 sudo iptables -t filter -n -L KUBE-SERVICES'
    your-turn:
      - 'ssh worker-2 sudo iptables -D FORWARD -d $(kubectl get pod stock -o jsonpath=''{.status.podIP}'')/32 -p tcp -m tcp --dport 80 -j DROP'
rejects:
  from-the-laptop:
    find-the-rule: {run: ['curl -m 2 10.96.0.50'], fails: [service-answered, listed-the-chain], hint: not-from-the-laptop}
  other-table:
    follow-the-jumps:
      run: ['ssh worker-1 sudo iptables -S KUBE-SVC-LOLE4ISW44XBNF3G']
      fails: [listed-the-service, name-an-endpoint]
      hint: table-is-missing
  second-rule:
    your-turn: {run: ['ssh worker-2 sudo iptables -D FORWARD 2'], fails: [stock-answers], hint: other-number}
  new-pod:
    your-turn: {run: ['kubectl delete pod stock', 'kubectl apply -f stock.yaml'], fails: [same-pod], hint: pod-deleted}
