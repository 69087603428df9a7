# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: page-loads, cel: 'requests.exists(r, r.host == "shop.example.com" && r.pod.startsWith("web-nginx-") && r.body.contains("Welcome to the shop"))', en: 'You have loaded the page at `shop.example.com:30080`, with `curl` or the browser', zh: '已用 `curl` 或浏览器打开 `shop.example.com:30080` 的网页', enFail: '', zhFail: ''}
