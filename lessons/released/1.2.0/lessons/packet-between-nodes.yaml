# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  address: 'po["server"].status.podIP'
  hop: 'no["worker-2"].spec.podCIDR.split("/")[0]'
editions:
  find-the-route/1:
  - {id: server-answered, cel: 'requests.exists(r, r.from == "client" && r.pod == "server" && r.status == 200)', en: '`server` has answered `client`', zh: '`server` 响应了 `client`'}
  - {id: listed-routes, history: {used: ['ssh worker-1', 'ip route']}, en: 'You have listed the routes of `worker-1`', zh: '列出了 `worker-1` 的路由'}
  - {id: next-hop, needs: [listed-routes], answer: {type: text, cel: 'answer.trim() == hop'}, en: 'What is the next hop for `{address}`?', zh: '`{address}` 的下一跳是什么？', enFail: 'Enter the address after `via` in the route whose subnet contains `{address}`.', zhFail: '找到子网包含 `{address}` 的路由，输入 `via` 后面的地址。'}
  find-the-node/1:
  - {id: read-both, history: {used: ['ssh worker-1', 'ip neigh', 'bridge fdb']}, en: 'You have read both tables', zh: '查看了这两张表'}
  - {id: node-address, needs: [read-both], answer: {type: text, cel: 'answer.trim() == "192.168.56.12"'}, en: 'To which address does `{hop}` lead?', zh: '`{hop}` 最终对应哪个地址？', enFail: 'Enter the address after `dst` in the line with the MAC address of `{hop}`.', zhFail: '找到带有 `{hop}` 的 MAC 地址的那一行，输入 `dst` 后面的地址。'}
  capture-on-the-wire/1:
  - {id: captured, history: {used: ['tcpdump eth0', ping]}, en: '`tcpdump` has captured the ping on the node''s network card', zh: '`tcpdump` 在节点的网卡上抓到了 `ping` 的数据包'}
  delete-the-route/1:
  - {id: request-failed, cel: 'requests.exists(r, r.from == "client" && r.status == 0)', en: 'A request has failed without the route', zh: '没有路由时，请求失败了'}
  - {id: route-is-back, needs: [request-failed], request: {to: pod/server, from: pod/client}, en: '`server` can be reached again', zh: '又能访问 `server` 了'}
  your-turn/1:
  - {id: name-the-node, answer: {type: text, cel: 'answer.trim() == "worker-2"'}, en: 'On which node does a packet go the wrong way?', zh: '数据包在哪个节点上走错了路？', enFail: 'Capture `tcp port 80` on each worker, and follow both directions. `[S]` is the request to connect, and `[S.]` its reply.', zhFail: '在两个工作节点上抓取 `tcp port 80`，两个方向都要看。`[S]` 请求建立连接，`[S.]` 是对它的响应。'}
  - {id: stock-answers, cel: 'requests.exists(r, r.from == "checkout" && r.pod == "stock" && r.status == 200)', en: '`stock` answers `checkout`', zh: '`stock` 响应了 `checkout`', enFail: '`kubectl logs checkout` shows the result of each request.', zhFail: '`kubectl logs checkout` 会显示每个请求的结果。'}
  - {id: same-pod, cel: 'po["stock"].metadata.uid == start.po["stock"].metadata.uid', en: '`stock` is still the same Pod', zh: '`stock` 仍是原来的 Pod'}
