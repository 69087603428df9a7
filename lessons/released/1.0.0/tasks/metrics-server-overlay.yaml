# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  env: [lab, staging, training]
  team: [platform, sre, infra]
editions:
  task/1:
  - {id: base-kept, points: 0, cel: 'machines["control-plane"].files["/opt/metrics-server/base/components.yaml"].trim() == start.machines["control-plane"].files["/opt/metrics-server/base/components.yaml"].trim() && machines["control-plane"].files["/opt/metrics-server/base/kustomization.yaml"].trim() == start.machines["control-plane"].files["/opt/metrics-server/base/kustomization.yaml"].trim()', en: 'The base is unchanged', zh: '基准未被修改'}
  - {id: uses-base, points: 0, needs: [base-kept], run: 'ssh control-plane "grep /base /opt/metrics-server/__env__/*ustomization*"', en: 'The overlay refers to the base', zh: '覆盖引用了基准'}
  - {id: annotated, points: 1, needs: [uses-base], run: 'ssh control-plane "kubectl kustomize /opt/metrics-server/__env__" | grep -c ''^    owner: __team__$''', prints: '^9$', en: 'All 9 objects of the overlay have the annotation `owner: __team__`', zh: '覆盖中的 9 个对象都带有注解 `owner: __team__`'}
  - {id: arguments, points: 2, needs: [uses-base], run: 'ssh control-plane "kubectl kustomize /opt/metrics-server/__env__" | grep -e ''- --''', prints: '^(?=[^]*--kubelet-insecure-tls)(?=[^]*--secure-port)(?=[^]*--kubelet-preferred-address-types)(?=[^]*--kubelet-use-node-status-port)(?=[^]*--metric-resolution)', en: 'In the overlay, the container has its four original arguments and `--kubelet-insecure-tls`', zh: '覆盖中的容器带有原来的四个参数和 `--kubelet-insecure-tls`'}
  - {id: installed, points: 2, needs: [arguments], run: 'ssh control-plane "kubectl diff -k /opt/metrics-server/__env__ && kubectl top nodes"', en: 'The cluster matches the overlay, and `kubectl top nodes` works', zh: '集群中的对象与覆盖一致，且 `kubectl top nodes` 可用'}
  task/2:
  - base-kept
  - {id: uses-base, points: 0, needs: [base-kept], run: 'ssh control-plane "grep /base /opt/metrics-server/__env__/*ustomization*"', prints: '(^|\n)[^#\n]*(\.\.|/metrics-server)/base(?![\w.-])', en: 'The overlay refers to the base', zh: '覆盖引用了基准'}
  - {id: annotated, points: 1, needs: [uses-base], run: 'ssh control-plane "kubectl kustomize /opt/metrics-server/__env__ | yq .metadata.annotations.owner" | grep -cx __team__', prints: '^9$', en: 'All 9 objects of the overlay have the annotation `owner: __team__`', zh: '覆盖中的 9 个对象都带有注解 `owner: __team__`'}
  - {id: arguments, points: 2, needs: [uses-base], run: 'ssh control-plane "kubectl kustomize /opt/metrics-server/__env__" | grep -e ''- --'' | sed ''s/^ *- //'' | sort -u | xargs', prints: '^--kubelet-insecure-tls(=true)? --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname --kubelet-use-node-status-port --metric-resolution=15s --secure-port=10250$', en: 'In the overlay, the container has exactly its four original arguments and `--kubelet-insecure-tls`', zh: '覆盖中容器的参数恰好是原来的四个和 `--kubelet-insecure-tls`'}
  - installed
