# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'one-node@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
editions:
  choose-a-context/1:
  - {id: context-chosen, cel: 'files[".kube/config"].contains("current-context: practice")', en: 'The current context is `practice`', zh: '当前上下文是 `practice`', enFail: 'The `*` is not yet in the row of `practice`.', zhFail: '`*` 还不在 `practice` 那一行。'}
  run-three-replicas/1:
  - {id: web-exists, cel: 'deploy["web"].spec.replicas == 3 && size(pods) == 3', holdFor: '15s', en: '`web` has had three Pods for 15 seconds', zh: '`web` 的三个 Pod 已创建 15 秒', enFail: 'Create the Deployment, then wait.', zhFail: '创建 Deployment，然后等一会儿。'}
  remove-the-taint/1:
  - {id: all-run, cel: 'deploy["web"].status.readyReplicas == 3', en: 'All three Pods of `web` are ready', zh: '`web` 的三个 Pod 都已就绪', enFail: 'Remove the taint, then give the Pods a few seconds to start.', zhFail: '移除污点，再等几秒让 Pod 启动。'}
  forward-a-port/1:
  - {id: page-heading, answer: {type: text, cel: 'answer.matches("(?i)^welcome to nginx[!！]?$")'}, en: 'What is the page''s heading?', zh: '网页的标题是什么？', enFail: 'Start the command, open the address, and copy the large first line.', zhFail: '先启动命令，再打开这个地址，复制第一行的大字。'}
  repair-a-kubeconfig/1:
  - {id: address-fixed, cel: 'fromYaml(files["team.yaml"])[0].clusters.exists(c, c.cluster.server.matches("^https://(192.168.56.10|control-plane):6443/?$"))', en: 'The file points to this cluster', zh: '文件指向这个集群', enFail: 'Compare the file with your own kubeconfig, which works.', zhFail: '把这个文件和你自己那份能用的 kubeconfig 对照一下。'}
  - {id: context-fixed, cel: 'fromYaml(files["team.yaml"])[0].contexts.exists(c, c.name == fromYaml(files["team.yaml"])[0]["current-context"])', en: 'The file''s current context is valid', zh: '文件里的当前上下文有效', enFail: 'Run the test command, and read its error.', zhFail: '执行测试命令，看看报了什么错。'}
  - {id: nodes-listed, history: {used: ['kubectl get nodes --kubeconfig=team.yaml']}, en: 'The test command has succeeded', zh: '测试命令执行成功', enFail: 'Save the file, then run `kubectl get nodes --kubeconfig=team.yaml`. A kubeconfig is not applied to the cluster.', zhFail: '保存文件，再执行 `kubectl get nodes --kubeconfig=team.yaml`。kubeconfig 不需要应用到集群。'}
