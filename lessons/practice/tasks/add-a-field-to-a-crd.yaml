minutes: 8
lesson: crds-and-operators
bullets: [D4.1]
version: 1.37
random: by-purpose
vary:
  group: [insights.example.com, office.example.com]
  usual: [pdf, html]
  short: [rpt, rep]
  target: [{ ns: sales, other: finance }, { ns: finance, other: sales }]
  source: [refunds, invoices, contracts]
apply:
  - { kind: Namespace, metadata: { name: sales } }
  - { kind: Namespace, metadata: { name: finance } }
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: reports.__group__ }
    spec:
      group: __group__
      scope: Namespaced
      names: { kind: Report, plural: reports }
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  required: [source]
                  properties:
                    source: { type: string, description: The table that the report reads. }
run:
  - kubectl wait --for=condition=Established crd/reports.__group__
  - >-
    printf '{"apiVersion":"__group__/v1","kind":"Report","metadata":{"namespace":"%s","name":"%s"},"spec":{"source":"%s"}}\n'
    __target.ns__ daily orders __target.ns__ weekly __source__ __target.other__ weekly customers | kubectl create -f -
wait: 10s
title: { en: Add a field to a custom resource, zh: 为定制资源添加字段 }
text:
  en: |
    The next release of an operator needs a new field in the kind `Report`. Change the definition of that kind in the cluster. The existing Reports must keep their sources, and `spec.source` must stay required.

    - Add the field `spec.format`. The API server must accept only `pdf`, `html` and `csv`, and fill in `__usual__` where it is missing.
    - `kubectl get __short__` must list Reports, with a column `FORMAT` that shows this field.
    - One Report in the cluster has the source `__source__`. Set its format to `csv`. The others must have `__usual__`.
  zh: |
    某个 Operator 的下一个版本需要类别 `Report` 增加一个字段。请修改集群中该类别的定义。现有的 Report 必须保留各自的数据源，`spec.source` 必须仍是必填字段。

    - 添加字段 `spec.format`。API 服务器只能接受 `pdf`、`html` 和 `csv`，并在缺少该字段时填入 `__usual__`。
    - `kubectl get __short__` 必须能列出 Report，并在 `FORMAT` 列中显示该字段。
    - 集群中有一个 Report 的数据源是 `__source__`。把它的格式设为 `csv`，其他 Report 的格式必须是 `__usual__`。
docs:
  - url: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/
    en: Extend the Kubernetes API with CustomResourceDefinitions
    zh: 使用 CustomResourceDefinition 扩展 Kubernetes API
goals:
  - id: reports-kept
    points: 0
    cel: >-
      custom["Report"].byName("__target.ns__", "daily").spec.source == "orders" &&
      custom["Report"].byName("__target.ns__", "weekly").spec.source == "__source__" &&
      custom["Report"].byName("__target.other__", "weekly").spec.source == "customers"
    en: The three Reports still exist, with their sources
    zh: 三个 Report 仍然存在，数据源不变
  - id: validated
    points: 2
    needs: [reports-kept]
    run: |
      try() {
        printf 'apiVersion: __group__/v1\nkind: Report\nmetadata: {name: kubarium-check}\nspec: {%s}\n' "$1" |
          kubectl -n sales create --dry-run=server -f - >/dev/null 2>&1 && echo accepted || echo refused
      }
      for format in pdf html csv xml PDF pdfx xcsv 7; do echo format $format: $(try "source: a, format: $format"); done
      echo no source: $(try 'format: pdf')
    values:
      format pdf: 'accepted'
      format html: 'accepted'
      format csv: 'accepted'
      format xml: 'refused'
      format PDF: 'refused'
      format pdfx: 'refused'
      format xcsv: 'refused'
      format 7: 'refused'
      no source: 'refused'
    en: The API server accepts only the formats `pdf`, `html` and `csv`, and still requires a source
    zh: API 服务器只接受 `pdf`、`html` 和 `csv` 三种格式，并且仍然要求填写数据源
  - id: defaulted
    points: 1
    needs: [reports-kept]
    run: >-
      printf 'apiVersion: __group__/v1\nkind: Report\nmetadata: {name: kubarium-check}\nspec: {source: a}\n' |
      kubectl -n sales create --dry-run=server -f - -o jsonpath='{.spec.format}'
    prints: ^__usual__$
    en: A new Report without a format gets `__usual__`
    zh: 未指定格式的新 Report 会得到 `__usual__`
  - id: short-name
    points: 1
    needs: [reports-kept]
    run: kubectl -n __target.ns__ get __short__ weekly -o name
    prints: __group__/weekly
    en: '`kubectl get __short__` lists Reports'
    zh: '`kubectl get __short__` 能列出 Report'
  - id: column
    points: 1
    needs: [reports-kept]
    run: kubectl -n __target.ns__ get reports.__group__
    prints: \sFORMAT\s[\s\S]*\s(pdf|html|csv)\b
    en: The list shows the format in a column `FORMAT`
    zh: 列表在 `FORMAT` 列中显示格式
  - id: formats
    points: 1
    needs: [reports-kept]
    run: |
      format() { echo $1 in $2: $(kubectl -n $2 get reports.__group__ $1 -o jsonpath='{.spec.format}'); }
      format weekly __target.ns__; format daily __target.ns__; format weekly __target.other__
    values:
      weekly in __target.ns__: 'csv'
      daily in __target.ns__: '__usual__'
      weekly in __target.other__: '__usual__'
    en: The Report `weekly` in `__target.ns__` has the format `csv`, and the other two have `__usual__`
    zh: '`__target.ns__` 中的 Report `weekly` 格式为 `csv`，另外两个为 `__usual__`'
explanation:
  en: |
    Find the CustomResourceDefinition with `kubectl get crds`, and change it with `kubectl edit`. Deleting it, also with `kubectl replace --force`, deletes every Report.

    The API server stores only the fields that the schema has, so change the schema first. `enum` lists the allowed values of a field. A `default` is also applied when a stored object is read, so the existing Reports get it without an edit. `shortNames` belongs under `spec.names`. `additionalPrinterColumns` belongs to a version, beside its `schema`, and each column has a `name`, a `type` and a `jsonPath`. To patch a custom resource, add `--type=merge`. See [Extend the Kubernetes API with CustomResourceDefinitions](https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/).
  zh: |
    用 `kubectl get crds` 找到 CustomResourceDefinition，再用 `kubectl edit` 修改。删除它（包括使用 `kubectl replace --force`）会删除所有 Report。

    API 服务器只保存模式（schema）中定义的字段，所以要先修改模式。`enum` 列出字段允许的取值。读取已存储的对象时也会应用 `default`，所以现有的 Report 不用修改就能得到默认值。`shortNames` 写在 `spec.names` 下。`additionalPrinterColumns` 属于某个版本，与它的 `schema` 同级，每一列都有 `name`、`type` 和 `jsonPath`。给定制资源打补丁时要加 `--type=merge`。参见[使用 CustomResourceDefinition 扩展 Kubernetes API](https://kubernetes.io/zh-cn/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/)。
solutions:
  patch:
    - k get crds
    - &patch |
      cat > patch.yaml <<EOF
      - op: add
        path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/format
        value:
          type: string
          enum: [pdf, html, csv]
          default: __usual__
      - op: add
        path: /spec/versions/0/additionalPrinterColumns
        value:
        - {name: Format, type: string, jsonPath: .spec.format}
      - op: add
        path: /spec/names/shortNames
        value: [__short__]
      EOF
    - &apply k patch crd reports.__group__ --type=json --patch-file patch.yaml
    - k get reports -A -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,SOURCE:.spec.source
    - &csv k -n __target.ns__ patch report weekly --type=merge -p '{"spec":{"format":"csv"}}'
    - k get __short__ -A
  pattern:
    - >-
      k get crd reports.__group__ -o json | jq '.spec.names.shortNames = ["__short__"] |
      .spec.versions[0].additionalPrinterColumns = [{name: "FORMAT", type: "string", jsonPath: ".spec.format"}, {name: "Source", type: "string", jsonPath: ".spec.source"}] |
      .spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.format = {type: "string", pattern: "^(csv|html|pdf)$", default: "__usual__"}' | k replace -f -
    - { wait: 2s }
    - "k -n __target.ns__ get report weekly -o yaml | sed 's/format: .*/format: csv/' | k replace --force -f -"
wrong:
  any-string:
    points: 2
    run: [*patch, "sed -i '/enum/d; /default/d' patch.yaml", *apply, { wait: 2s }, *csv]
  definition-recreated:
    points: 0
    run: [*patch, *apply, k get crd reports.__group__ -o yaml | k replace --force -f -]
undo:
  - k delete crd reports.__group__
