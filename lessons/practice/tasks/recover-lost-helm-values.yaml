minutes: 7
lesson: helm
bullets: [D2.3]
version: 1.37
random: by-purpose
vary:
  ns: [library, campus, clinic]
  app: [notices, lobby, kiosk]
  replicas: { from: 2, to: 4 }
  chart: [6.11.1, 6.12.0]
  good:
    - { revision: 2, message: Open, third: '--set replicaCount=1' }
    - { revision: 3, message: Welcome, third: '--reuse-values --set ui.message=Welcome' }
run:
  - ssh control-plane helm repo add podinfo https://stefanprodan.github.io/podinfo
  - ssh control-plane helm install __app__ podinfo/podinfo -n __ns__ --create-namespace --version 6.10.2 --set ui.message=Soon
  - ssh control-plane helm upgrade __app__ podinfo/podinfo -n __ns__ --version __chart__ --set ui.message=Open,service.externalPort=80
  - ssh control-plane helm upgrade __app__ podinfo/podinfo -n __ns__ --version __chart__ __good.third__
  - ssh control-plane helm upgrade __app__ podinfo/podinfo -n __ns__ --version __chart__ --set ui.color=green
  - ssh control-plane helm upgrade __app__ podinfo/podinfo -n __ns__ --version 6.13.0 --wait
wait: 30s
title: { en: Recover the values of a Helm release, zh: 找回 Helm Release 的配置值 }
text:
  en: |
    The release `__app__` in the namespace `__ns__` lost its custom values in one of its upgrades. The chart repository `podinfo` is already configured on this host.

    - Find the latest revision that had a custom `ui.message`. Save its custom values to `/opt/answers/values.yaml`, as a values file with no other keys.
    - Roll the release back to that revision.
    - Then give it __replicas__ ready replicas, through its values. The chart version and all other values must stay those of that revision.
  zh: |
    命名空间 `__ns__` 中的 Release `__app__` 在某次升级时丢失了自定义配置值。本机已经配置好 Chart 仓库 `podinfo`。

    - 找出自定义了 `ui.message` 的最后一个修订版本。把它的自定义配置值保存为 values 文件 `/opt/answers/values.yaml`，其中不得有其他键。
    - 把该 Release 回滚到这个修订版本。
    - 然后通过配置值让它拥有 __replicas__ 个就绪的副本。Chart 版本和其他所有配置值必须与该修订版本保持一致。
docs:
  - url: https://helm.sh/docs/helm/helm_get_values/
    en: helm get values
    zh: helm get values（英文）
  - url: https://helm.sh/docs/helm/helm_rollback/
    en: helm rollback
    zh: helm rollback（英文）
  - url: https://helm.sh/docs/helm/helm_upgrade/
    en: helm upgrade
    zh: helm upgrade（英文）
goals:
  - id: saved
    points: 2
    cel: >-
      fromYaml(machines["control-plane"].files["/opt/answers/values.yaml"]) ==
      fromYaml("{service: {externalPort: 80}, ui: {message: __good.message__}}")
    en: The file sets `ui.message` to `__good.message__` and `service.externalPort` to 80, and has no other key or heading
    zh: 文件把 `ui.message` 设为 `__good.message__`，把 `service.externalPort` 设为 80，且没有其他键或标题行
  - id: rolled-back
    points: 2
    run: helm history __app__ -n __ns__
    prints: (deployed|superseded)\s.*Rollback to __good.revision__\b
    en: The release was rolled back to revision __good.revision__
    zh: 该 Release 曾回滚到修订版本 __good.revision__
  - id: chart-kept
    points: 0
    run: |
      helm list -n __ns__ -o json | jq -r '.[] | select(.name == "__app__") | "release: \(.name)", "status: \(.status)", "chart: \(.chart)", "revision: \(.revision)"'
    values:
      release: '__app__'
      status: 'deployed'
      chart: 'podinfo-__chart__'
    en: The release uses the chart version `__chart__`
    zh: 该 Release 使用 Chart 版本 `__chart__`
  - id: values
    points: 0
    # Rendered objects are compared, so a value that only repeats a default makes no difference.
    run: >-
      cd $(mktemp -d) && helm get manifest __app__ -n __ns__ > actual.yaml &&
      helm get manifest __app__ -n __ns__ --revision __good.revision__ | sed 's/replicas: 1$/replicas: __replicas__/' > wanted.yaml &&
      diff wanted.yaml actual.yaml
    en: The release has __replicas__ replicas, and is otherwise the same as revision __good.revision__
    zh: 该 Release 有 __replicas__ 个副本，其余与修订版本 __good.revision__ 相同
  - id: serves
    points: 0
    request: { to: svc/__app__-podinfo, namespace: __ns__, port: 80, body: __good.message__ }
    en: Its Service answers with `__good.message__` on port 80
    zh: 它的 Service 在 80 端口上返回 `__good.message__`
  - id: scaled
    points: 3
    needs: [chart-kept, values, serves]
    cel: isReady(allDeployments.byName("__ns__", "__app__-podinfo"), __replicas__)
    en: The __replicas__ replicas are up to date and ready
    zh: __replicas__ 个副本全部已更新并就绪
explanation:
  en: |
    Helm stores the chart and the values of each revision. `helm history` lists the revisions, and `helm get values --revision` shows the custom values of one. Add `-o yaml` to save them: otherwise the heading `USER-SUPPLIED VALUES:` becomes a key of your file. `--all` would add the chart's defaults.

    `helm rollback` restores both the chart and the values, as a new revision. Without a number, it goes back only one revision. An upgrade with `--set` drops the earlier values, which is how they were lost. So pass your file with `-f`, or add `--reuse-values`. Neither keeps the chart version: without `--version`, Helm takes the newest. See [helm upgrade](https://helm.sh/docs/helm/helm_upgrade/).
  zh: |
    Helm 会保存每个修订版本的 Chart 和配置值。`helm history` 列出各修订版本，`helm get values --revision` 显示其中一个的自定义配置值。保存时要加 `-o yaml`，否则标题行 `USER-SUPPLIED VALUES:` 会成为文件中的一个键。`--all` 则会带上 Chart 的默认值。

    `helm rollback` 同时恢复 Chart 和配置值，并生成新的修订版本；不写编号时只回退一个修订版本。带 `--set` 的升级会丢弃之前的配置值，它们正是这样丢失的。所以要用 `-f` 传入文件，或者加上 `--reuse-values`。这两种做法都不会保留 Chart 版本：不加 `--version` 时，Helm 使用最新版本。参见 [helm upgrade](https://helm.sh/docs/helm/helm_upgrade/)。
solutions:
  values-file:
    - helm history __app__ -n __ns__
    - for n in 2 3 4; do echo "Revision $n"; helm get values __app__ -n __ns__ --revision $n; done
    - &save helm get values __app__ -n __ns__ --revision __good.revision__ -o yaml > /opt/answers/values.yaml
    - &back helm rollback __app__ __good.revision__ -n __ns__
    - helm upgrade __app__ podinfo/podinfo -n __ns__ --version __chart__ -f /opt/answers/values.yaml --set replicaCount=__replicas__
  reuse-values:
    - *back
    - helm get values __app__ -n __ns__ -o json > /opt/answers/values.yaml
    - helm upgrade __app__ oci://ghcr.io/stefanprodan/charts/podinfo -n __ns__ --version __chart__ --reuse-values --set replicaCount=__replicas__,service.type=ClusterIP
wrong:
  heading-and-newest-chart:
    points: 2
    run:
      - *back
      - helm get values __app__ -n __ns__ > /opt/answers/values.yaml
      - helm upgrade __app__ podinfo/podinfo -n __ns__ --reuse-values --set replicaCount=__replicas__
  scaled-with-kubectl:
    points: 4
    run: [*save, *back, k -n __ns__ scale deployment __app__-podinfo --replicas=__replicas__]
undo:
  - helm uninstall __app__ -n __ns__; rm /opt/answers/values.yaml
