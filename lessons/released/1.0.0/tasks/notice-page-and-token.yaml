# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [campus, clinic, council]
  app: [intranet, helpdesk, bulletin]
  page: [notice, hours, contact]
  token: [k7Qw2xLp, Zr94mTce, b3Nv8sYd]
wait: '20s'
editions:
  task/1:
  - {id: page, points: 2, run: 'kubectl -n __ns__ get deployment __app__ -o jsonpath=''{.spec.template.spec.volumes..name}''; echo; kubectl -n __ns__ exec deploy/__app__ -- cat /usr/share/nginx/html/__page__.html', prints: '\bpages\b.*\n<p>Closed on Friday</p>$', en: 'The container has the page as `/usr/share/nginx/html/__page__.html`, from the ConfigMap `pages`', zh: '容器中的 `/usr/share/nginx/html/__page__.html` 是该页面，且来自 ConfigMap `pages`'}
  - {id: others-visible, points: 1, needs: [page], run: 'kubectl -n __ns__ exec deploy/__app__ -- ls /usr/share/nginx/html', prints: 'index\.html', en: 'The image''s `index.html` is still visible', zh: '镜像中的 `index.html` 仍然可见'}
  - {id: from-the-secret, points: 0, lesson: secrets, assert: {kind: Deployment, metadata: {name: __app__, namespace: __ns__}, spec: {template: {spec: {containers: [{env: [{name: 'UPSTREAM_TOKEN', valueFrom: {secretKeyRef: {name: upstream, key: token}}}]}]}}}}, en: '`UPSTREAM_TOKEN` refers to the key `token` of the Secret `upstream`', zh: '`UPSTREAM_TOKEN` 引用 Secret `upstream` 的键 `token`'}
  - {id: variable, points: 2, needs: [from-the-secret], lesson: secrets, run: 'kubectl -n __ns__ exec deploy/__app__ -- sh -c ''echo "[$UPSTREAM_TOKEN]"''', prints: '^\[__token__\]$', en: 'In the container, `UPSTREAM_TOKEN` is exactly `__token__`', zh: '容器中 `UPSTREAM_TOKEN` 的值恰好是 `__token__`'}
  task/2:
  - {id: page, points: 2, cel: '"ConfigMap/pages" in mountAt(allDeployments.byName("__ns__", "__app__"), "/usr/share/nginx/html/__page__.html").sources && allConfigmaps.byName("__ns__", "pages") != null && isReady(allDeployments.byName("__ns__", "__app__")) && runningContainersOf(allDeployments.byName("__ns__", "__app__")).all(c, c.name != containerOf(allDeployments.byName("__ns__", "__app__")).name || c.files["/usr/share/nginx/html/__page__.html"].trim() == "<p>Closed on Friday</p>")', en: 'The container has the page as `/usr/share/nginx/html/__page__.html`, from the ConfigMap `pages`', zh: '容器中的 `/usr/share/nginx/html/__page__.html` 是该页面，且来自 ConfigMap `pages`'}
  - {id: others-visible, points: 1, needs: [page], cel: '!("ConfigMap/pages" in mountAt(allDeployments.byName("__ns__", "__app__"), "/usr/share/nginx/html/index.html").sources) && runningContainersOf(allDeployments.byName("__ns__", "__app__")).exists(c, c.files["/usr/share/nginx/html/index.html"].contains("Welcome to nginx"))', en: 'The image''s `index.html` is still visible', zh: '镜像中的 `index.html` 仍然可见'}
  - from-the-secret
  - {id: variable, points: 2, needs: [from-the-secret], lesson: secrets, cel: 'envOf(allDeployments.byName("__ns__", "__app__"))["UPSTREAM_TOKEN"] == "__token__" && isReady(allDeployments.byName("__ns__", "__app__")) && runningContainersOf(allDeployments.byName("__ns__", "__app__")).all(c, c.name != containerOf(allDeployments.byName("__ns__", "__app__")).name || c.env["UPSTREAM_TOKEN"] == "__token__")', en: 'In the Secret and in the running container, the token is exactly `__token__`', zh: 'Secret 和运行中的容器里，令牌的值都恰好是 `__token__`'}
