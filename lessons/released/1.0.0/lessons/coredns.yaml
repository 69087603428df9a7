# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  settings: 'allConfigmaps.filter(c, c.metadata.name == "coredns")'
  corefile: 'settings.data["Corefile"]'
editions:
  find-the-server/1:
  - {id: service-name, answer: {type: text, cel: 'allServices.exists(s, s.metadata.name == answer.trim() && s.spec.clusterIP == "10.96.0.10")'}, en: 'What is the name of that Service?', zh: '这个 Service 叫什么名字？'}
  log-the-queries/1:
  - {id: logging-is-on, cel: 'containers.exists(c, c.name == "coredns") && containers.all(c, c.name != "coredns" || c.files["/etc/coredns/Corefile"].matches("\\n *log\\b"))', en: 'Every CoreDNS Pod has a Corefile with `log`', zh: '每个 CoreDNS Pod 的 Corefile 里都有 `log`', enFail: 'Apply the changed file, then restart the Deployment.', zhFail: '请应用修改后的文件，再重启 Deployment。'}
  - {id: names-asked, needs: [logging-is-on], answer: {type: number, cel: 'answer == 4'}, en: 'How many different names did `client` ask for?', zh: '`client` 一共查询了几个不同的名字？'}
  add-a-name/1:
  - {id: wiki-resolves, cel: 'po["dns-test"].status.containerStatuses.exists(c, c.name == "wiki" && c.ready)', holdFor: '8s', en: '`wiki.corp.example` gives `192.168.56.50`', zh: '`wiki.corp.example` 解析为 `192.168.56.50`', enFail: 'Not yet. CoreDNS must load the new Corefile, and the test takes about ten seconds.', zhFail: '还没有。CoreDNS 需要先加载新的 Corefile，测试本身大约需要十秒。'}
  - {id: others-resolve, cel: 'po["dns-test"].status.containerStatuses.exists(c, c.name == "others" && c.ready)', en: 'Names of Services and internet names still work', zh: 'Service 的名字和互联网域名仍然可以解析', enFail: 'They fail now. Check the `hosts` block, and the logs of CoreDNS.', zhFail: '它们现在解析失败了。请检查 `hosts` 这一段和 CoreDNS 的日志。'}
  make-a-typo/1:
  - {id: typo-has-arrived, cel: 'containers.exists(c, c.name == "coredns" && c.files["/etc/coredns/Corefile"].contains("froward"))', holdFor: '35s', en: 'CoreDNS has had time to read the new Corefile', zh: 'CoreDNS 已有足够的时间读取新的 Corefile', enFail: 'Apply the file, then wait about two simulated minutes.', zhFail: '请应用文件，然后等待大约两分钟模拟时间。'}
  your-turn/1:
  - {id: internet-names, cel: 'po["dns-test"].status.containerStatuses.exists(c, c.name == "internet" && c.ready)', en: 'Internet names work, such as `example.com`', zh: '互联网域名可以解析，如 `example.com`', enFail: 'The lookup fails. Are the CoreDNS Pods running?', zhFail: '解析失败。CoreDNS 的 Pod 在运行吗？'}
  - {id: service-names, cel: 'po["dns-test"].status.containerStatuses.exists(c, c.name == "services" && c.ready)', en: 'Names of Services work, such as `kubernetes.default`', zh: 'Service 的名字可以解析，如 `kubernetes.default`', enFail: 'Try the lookup from `client`. The plugin `kubernetes` must answer it, and `dns-test` must be unchanged.', zhFail: '请在 `client` 里试着查询。应答必须来自 `kubernetes` 插件，`dns-test` 也要保持不变。'}
  - {id: company-names, cel: 'po["dns-test"].status.containerStatuses.exists(c, c.name == "company" && c.ready)', en: '`wiki.corp.example` and `git.corp.example` give their addresses', zh: '`wiki.corp.example` 和 `git.corp.example` 解析为各自的地址', enFail: 'They should give `192.168.56.50` and `192.168.56.60`.', zhFail: '它们应当分别解析为 `192.168.56.50` 和 `192.168.56.60`。'}
  your-turn/2:
  - internet-names
  - {id: service-names, cel: 'po["dns-test"].status.containerStatuses.exists(c, c.name == "services" && c.ready) && changes(start.po["dns-test"], ["metadata"]) == [] && !lines(corefile).exists(l, l.matches("^[0-9.]+ [^#]*kubernetes[.]default"))', en: 'Names of Services work, such as `kubernetes.default`', zh: 'Service 的名字可以解析，如 `kubernetes.default`', enFail: 'Try the lookup from `client`. The plugin `kubernetes` must answer it, and `dns-test` must be unchanged.', zhFail: '请在 `client` 里试着查询。应答必须来自 `kubernetes` 插件，`dns-test` 也要保持不变。'}
  - company-names
