# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  measure-one-pod/1:
  - {id: tested, history: {used: [hey]}, en: 'You have run a load test with `hey`', zh: '你已用 `hey` 做过负载测试'}
  - {id: capacity, answer: {type: number, cel: 'answer >= 9 && answer < 11'}, en: 'How many requests a second can this Pod serve?', zh: '这个 Pod 每秒能处理多少个请求？', enFail: 'Look for `Requests/sec` in the output of `hey`, with `-c 4`.', zhFail: '用 `-c 4` 运行 `hey`，在输出中找到 `Requests/sec`。'}
  first-sale/1:
  - {id: caught-up, cel: 'visitors.rate == 20 && visitors.secondsWithoutFailure >= 10 && deploy["web"].status.readyReplicas > 2', holdFor: '5s', en: 'The autoscaler has caught up with the sale, and every request is served', zh: '自动扩缩跟上了促销的流量，所有请求都成功', enFail: 'Label the Service with `sale=open`. The HPA then needs up to two minutes to scale beyond 2 Pods.', zhFail: '给 Service 加上 `sale=open` 标签，等 HPA 扩容到超过 2 个 Pod，最多需要两分钟。'}
  scale-ahead/1:
  - {id: headroom, cel: 'hpa["web"].spec.scaleTargetRef.name == "web" && envOf(deploy["web"]) == envOf(start.deploy["web"]) && (!("cpu" in containerOf(deploy["web"]).resources.limits) || double(hpa["web"].spec.minReplicas) * quantity(containerOf(deploy["web"]).resources.limits["cpu"]).asApproximateFloat() >= 0.66)', en: 'At the HPA''s minimum, the sale needs at most 60% of the capacity', zh: '按 HPA 的最小副本数计算，促销最多占用 60% 的处理能力', enFail: '`minReplicas` must be enough for 20 requests a second. One Pod of `web` serves 10 requests a second, and 60% of that is 6. Leave its `env` as it is.', zhFail: '`minReplicas` 要足以应付每秒 20 个请求。`web` 的一个 Pod 每秒处理 10 个请求，按 60% 算是 6 个。不要改动 `env`。'}
  - {id: sale-is-served, cel: 'visitors.rate == 20 && visitors.sinceRateChange.failed == 0', holdFor: '20s', en: 'The sale has run for 20 seconds, and no request has failed', zh: '促销已进行 20 秒，且没有请求失败', enFail: 'The label `sale=open` on the Service starts the sale, only once. For another try, press *Restart this step*.', zhFail: '给 Service 加上 `sale=open` 标签即可开始促销。促销只有一场，想再试请点“重做这一步”。'}
  your-turn/1:
  - {id: headroom, cel: 'hpa["checkout"].spec.scaleTargetRef.name == "checkout" && envOf(deploy["checkout"]) == envOf(start.deploy["checkout"]) && (!("cpu" in containerOf(deploy["checkout"]).resources.limits) || double(hpa["checkout"].spec.minReplicas) * quantity(containerOf(deploy["checkout"]).resources.limits["cpu"]).asApproximateFloat() >= 0.93)', en: 'At the HPA''s minimum, the sale needs at most 60% of the capacity', zh: '按 HPA 的最小副本数计算，促销最多占用 60% 的处理能力', enFail: 'A Pod of `checkout` is slower than one of `web`. `env` must be unchanged.', zhFail: '`checkout` 的 Pod 比 `web` 的慢。`env` 必须保持不变。'}
  - {id: all-running, cel: 'deploy["checkout"].status.readyReplicas >= hpa["checkout"].spec.minReplicas', en: 'At least the minimum number of Pods is ready', zh: '就绪的 Pod 不少于最小副本数'}
  - sale-is-served
