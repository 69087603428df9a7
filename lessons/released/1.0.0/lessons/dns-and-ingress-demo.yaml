# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  call-by-name/1:
  - {id: shop-answers, cel: 'requests.exists(r, r.from == "client" && r.service == "shop" && r.status == 200)', en: 'The shop answers', zh: '商店作出了响应'}
  another-namespace/1:
  - {id: api-answers, cel: 'requests.exists(r, r.host == "api.backend" && r.status == 200)', en: 'The client has tried both names', zh: '客户端试过了两个名字'}
  from-outside/1:
  - {id: controller-answers, cel: 'requests.exists(r, r.from == "laptop" && r.status == 404)', en: 'The request reaches the controller', zh: '请求到达了控制器'}
  add-an-ingress/1:
  - {id: shop-is-public, cel: 'requests.exists(r, r.ingress == "shop" && r.body.contains("Welcome to the shop"))', en: 'The visitor sees the shop', zh: '访客看到了商店'}
  add-a-path/1:
  - {id: api-is-public, cel: 'requests.exists(r, r.ingress == "api" && r.body.contains("Hello from the API"))', en: 'The visitor reaches the API', zh: '访客得到了 API 的响应'}
  stop-the-api/1:
  - {id: api-is-down, cel: 'requests.exists(r, r.ingress == "api" && r.status >= 400)', en: 'The visitor has requested `/api` again', zh: '访客再次请求了 `/api`'}
