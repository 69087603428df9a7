# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  group: [insights.example.com, office.example.com]
  usual: [pdf, html]
  short: [rpt, rep]
  target: [{ns: sales, other: finance}, {ns: finance, other: sales}]
  source: [refunds, invoices, contracts]
wait: '10s'
editions:
  task/2:
  - {id: reports-kept, points: 0, cel: 'custom["Report"].byName("__target.ns__", "daily").spec.source == "orders" && custom["Report"].byName("__target.ns__", "weekly").spec.source == "__source__" && custom["Report"].byName("__target.other__", "weekly").spec.source == "customers"', en: 'The three Reports still exist, with their sources', zh: '三个 Report 仍然存在，数据源不变'}
  - {id: validated, points: 2, needs: [reports-kept], run: "try() {\n  printf 'apiVersion: __group__/v1\\nkind: Report\\nmetadata: {name: kubarium-check}\\nspec: {%s}\\n' \"$1\" |\n    kubectl -n sales create --dry-run=server -f - >/dev/null 2>&1 && echo accepted || echo refused\n}\nfor format in pdf html csv xml PDF pdfx xcsv 7; do echo format $format: $(try \"source: a, format: $format\"); done\necho no source: $(try 'format: pdf')\n", values: {'format pdf': accepted, 'format html': accepted, 'format csv': accepted, 'format xml': refused, 'format PDF': refused, 'format pdfx': refused, 'format xcsv': refused, 'format 7': refused, 'no source': refused}, en: 'The API server accepts only the formats `pdf`, `html` and `csv`, and still requires a source', zh: 'API 服务器只接受 `pdf`、`html` 和 `csv` 三种格式，并且仍然要求填写数据源'}
  - {id: defaulted, points: 1, needs: [reports-kept], run: 'printf ''apiVersion: __group__/v1\nkind: Report\nmetadata: {name: kubarium-check}\nspec: {source: a}\n'' | kubectl -n sales create --dry-run=server -f - -o jsonpath=''{.spec.format}''', prints: '^__usual__$', en: 'A new Report without a format gets `__usual__`', zh: '未指定格式的新 Report 会得到 `__usual__`'}
  - {id: short-name, points: 1, needs: [reports-kept], run: 'kubectl -n __target.ns__ get __short__ weekly -o name', prints: '__group__/weekly', en: '`kubectl get __short__` lists Reports', zh: '`kubectl get __short__` 能列出 Report'}
  - {id: column, points: 1, needs: [reports-kept], run: 'kubectl -n __target.ns__ get reports.__group__', prints: '\sFORMAT\s[\s\S]*\s(pdf|html|csv)\b', en: 'The list shows the format in a column `FORMAT`', zh: '列表在 `FORMAT` 列中显示格式'}
  - {id: formats, points: 1, needs: [reports-kept], run: "format() { echo $1 in $2: $(kubectl -n $2 get reports.__group__ $1 -o jsonpath='{.spec.format}'); }\nformat weekly __target.ns__; format daily __target.ns__; format weekly __target.other__\n", values: {'weekly in __target.ns__': csv, 'daily in __target.ns__': '__usual__', 'weekly in __target.other__': '__usual__'}, en: 'The Report `weekly` in `__target.ns__` has the format `csv`, and the other two have `__usual__`', zh: '`__target.ns__` 中的 Report `weekly` 格式为 `csv`，另外两个为 `__usual__`'}
