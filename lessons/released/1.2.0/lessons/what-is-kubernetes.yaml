# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  open-the-page/1:
  - {id: page-opened, cel: 'requests.exists(r, r.isBrowser && r.pod == "web" && r.status == 200)', en: 'The browser shows nginx''s page', zh: '浏览器显示 nginx 的网页', enFail: 'The address is the name of the Pod''s node, followed by `:30080`.', zhFail: '地址是 Pod 所在节点的名称，后面加上 `:30080`。'}
  crash-it/1:
  - {id: crashed, cel: 'po["web"].status.containerStatuses.exists(c, c.ready && c.restartCount > 0)', en: 'nginx has crashed', zh: 'nginx 崩溃过一次', enFail: 'Kill the container with the task''s first button, then wait a few seconds.', zhFail: '用任务里的第一个按钮杀掉容器，再等几秒钟。'}
  - {id: page-opened, cel: 'requests.exists(r, r.isBrowser && r.pod == "web" && r.status == 200 && r.restarts > 0)', needs: [crashed], en: 'You have opened the page again', zh: '再次打开了网页', enFail: 'If the browser shows an error, wait a few seconds and open the address again.', zhFail: '如果浏览器报错，等几秒钟再打开这个地址。'}
