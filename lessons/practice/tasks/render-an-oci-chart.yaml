minutes: 6
lesson: helm
version: 1.37
random: by-purpose
bullets: [A4.6]
docs:
  - { url: 'https://helm.sh/docs/helm/helm_template/', en: helm template, zh: helm template }
  - { url: 'https://helm.sh/docs/chart_template_guide/values_files/', en: Values Files, zh: Values 文件 }
vary:
  ns: [notices, helpdesk, campus]
  release: [board, info, news]
  version: [6.13.0, 6.11.2]
  replicas: { from: 2, to: 4 }
files:
  - path: /opt/site/values.yaml
    text: |
      replicaCount: 1
      ui:
        message: Welcome to __ns__
      service:
        externalPort: 80
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
title: { en: Render a chart to a manifest, zh: 把 Chart 渲染成清单 }
text:
  en: |
    A team deploys only plain manifests. It needs version `__version__` of the chart `oci://ghcr.io/stefanprodan/charts/podinfo`.

    - Render the chart for the release name `__release__` and the namespace `__ns__`. Save its manifests to `/opt/answers/site.yaml`, without the chart's tests or anything else.
    - Use the values in `/opt/site/values.yaml`, but with __replicas__ replicas. Do not change that file.
    - Create the rendered objects in the cluster. The Pods must be ready, and there must be no Helm release `__release__`.
  zh: |
    某团队只用普通清单部署应用。他们需要 Chart `oci://ghcr.io/stefanprodan/charts/podinfo`，版本为 `__version__`。

    - 以 Release 名称 `__release__` 和命名空间 `__ns__` 渲染该 Chart。把清单保存到 `/opt/answers/site.yaml`，文件中不要有 Chart 的测试，也不要有其他内容。
    - 使用 `/opt/site/values.yaml` 中的值，但副本数改为 __replicas__。不要修改这个文件。
    - 在集群中创建渲染出的对象。Pod 必须就绪，且集群中不能有名为 `__release__` 的 Helm Release。
goals:
  - id: rendered
    points: 2
    cel: >-
      fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).all(d, d.metadata.name == "__release__-podinfo"
      && d.metadata.namespace == "__ns__" && d.metadata.labels["helm.sh/chart"] == "podinfo-__version__")
      && sorted(fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).map(d, d.kind))
      == ["Deployment", "Service"]
    en: The file has only the manifests of chart version `__version__`, for the release `__release__` in `__ns__`, and no tests
    zh: 文件中只有 Chart 版本 `__version__` 的清单，Release 名称为 `__release__`，命名空间为 `__ns__`，且不含测试
  - id: values-kept
    points: 0
    cel: >-
      fromYaml(machines["control-plane"].files["/opt/site/values.yaml"]) == fromYaml(start.machines["control-plane"].files["/opt/site/values.yaml"])
    en: '`/opt/site/values.yaml` is unchanged'
    zh: '`/opt/site/values.yaml` 未被修改'
  - id: values
    points: 1
    needs: [values-kept]
    cel: >-
      fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).exists(d, d.kind == "Deployment" && d.spec.replicas == __replicas__)
      && fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).exists(d, d.kind == "Service" && d.spec.ports[0].port == 80)
      && fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).exists(d, d.kind == "Deployment"
      && d.spec.template.spec.containers[0].env.exists(e, e.name == "PODINFO_UI_MESSAGE" && e.value == "Welcome to __ns__"))
    en: The manifests have __replicas__ replicas, and the team's message and Service port
    zh: 清单中的副本数为 __replicas__，页面文字和 Service 端口与团队的 values 一致
  - id: no-release
    points: 0
    run: helm list --all-namespaces --short --filter '^__release__$'
    prints: ^$
    en: There is no Helm release `__release__`
    zh: 不存在名为 `__release__` 的 Helm Release
  - id: ready
    points: 0
    cel: >-
      isReady(allDeployments.byName("__ns__", "__release__-podinfo"), __replicas__)
      && allServices.byName("__ns__", "__release__-podinfo").spec.type == "ClusterIP"
      && fromYaml(machines["control-plane"].files["/opt/answers/site.yaml"]).exists(d, d.kind == "Deployment"
      && allDeployments.byName("__ns__", "__release__-podinfo").metadata.labels["helm.sh/chart"] == d.metadata.labels["helm.sh/chart"])
    en: The file's Deployment has __replicas__ ready Pods in `__ns__`, and a ClusterIP Service
    zh: 文件中的 Deployment 在 `__ns__` 中有 __replicas__ 个就绪的 Pod，并有 ClusterIP 类型的 Service
  - id: serves
    points: 2
    needs: [no-release, ready]
    request: { to: svc/__release__-podinfo, namespace: __ns__, body: Welcome to __ns__ }
    en: The Service `__release__-podinfo` answers with the team's message
    zh: Service `__release__-podinfo` 返回团队设置的页面文字
explanation:
  en: |
    `helm template` takes the same chart, version and values as `helm install`, but only prints the manifests. They include the Pods of `helm test`, unless you add `--skip-tests`. `--set` overrides a values file, and a later `-f` overrides an earlier one. This chart writes the namespace into each object, so give `-n` when you render it. `helm install --dry-run` also prints a status and notes, which are not manifests. Objects that kubectl creates belong to no release, so `helm list` and `helm rollback` do not know them. See [helm template](https://helm.sh/docs/helm/helm_template/).
  zh: |
    `helm template` 指定 Chart、版本和 values 的方式与 `helm install` 相同，但它只输出清单。不加 `--skip-tests` 时，输出中还有供 `helm test` 使用的 Pod。`--set` 优先于 values 文件，靠后的 `-f` 优先于靠前的。这个 Chart 会把命名空间写进每个对象，所以渲染时就要加上 `-n`。`helm install --dry-run` 还会输出状态和说明，这些内容不是清单。用 kubectl 创建的对象不属于任何 Release，`helm list` 和 `helm rollback` 都管不到它们。参见 [helm template](https://helm.sh/docs/helm/helm_template/)。
wait: 30s
solutions:
  registry-and-set:
    - >-
      helm template __release__ oci://ghcr.io/stefanprodan/charts/podinfo --skip-tests --version __version__ -n __ns__
      -f /opt/site/values.yaml --set replicaCount=__replicas__ > /opt/answers/site.yaml
    - k apply -f /opt/answers/site.yaml
  local-chart-and-two-files:
    - helm pull oci://ghcr.io/stefanprodan/charts/podinfo --version __version__ --untar
    - "echo 'replicaCount: __replicas__' > more.yaml"
    - helm template __release__ ./podinfo --namespace __ns__ -f /opt/site/values.yaml -f more.yaml --output-dir out
    - cat out/podinfo/templates/*.yaml | tee /opt/answers/site.yaml | k create -f -
wrong:
  installed-a-release:
    points: 3
    run:
      - helm install __release__ oci://ghcr.io/stefanprodan/charts/podinfo --version __version__ -n __ns__ -f /opt/site/values.yaml --set replicaCount=__replicas__
      - helm -n __ns__ get manifest __release__ > /opt/answers/site.yaml
  latest-chart-and-edited-values:
    points: 2
    run:
      - yq -i '.replicaCount = __replicas__' /opt/site/values.yaml
      - helm template __release__ oci://ghcr.io/stefanprodan/charts/podinfo --skip-tests -n __ns__ -f /opt/site/values.yaml | tee /opt/answers/site.yaml | k apply -f -
  no-namespace:
    points: 1
    run:
      - helm template __release__ oci://ghcr.io/stefanprodan/charts/podinfo --skip-tests --version __version__ -f /opt/site/values.yaml --set replicaCount=__replicas__ > /opt/answers/site.yaml
      - k -n __ns__ apply -f /opt/answers/site.yaml
undo:
  - k delete -f /opt/answers/site.yaml; rm /opt/answers/site.yaml
