# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
editions:
  change-and-save/1:
  - {id: three-in-the-file, cel: 'fromYaml(files["web.yaml"]).exists(d, d.spec.replicas == 3)', en: '`web.yaml` asks for 3 replicas', zh: '`web.yaml` 要求 3 个副本'}
  - {id: three-pods, cel: 'isReady(deploy["web"], 3)', en: '`web` has 3 ready Pods', zh: '`web` 有 3 个就绪的 Pod'}
  delete-and-replace/1:
  - {id: debug-is-gone, cel: 'fromYaml(files["blog.yaml"]).exists(p, size(p.spec.containers) == 1 && containerOf(p).image == "nginx:1.30" && commandOf(p) == [])', en: '`blog.yaml` has one container, with the nginx image', zh: '`blog.yaml` 中只剩下使用 nginx 镜像的容器', enFail: 'If you have saved a damaged file, *Restart this step* restores it.', zhFail: '如果保存了改坏的文件，可以用“重做这一步”恢复。'}
  - {id: renamed, cel: 'fromYaml(files["blog.yaml"]).exists(p, p.metadata.name == "blog" && p.metadata.labels["app"] == "blog" && p.spec.containers.exists(c, c.name == "blog"))', en: 'The Pod''s name, its label and its container say `blog`', zh: 'Pod 的名称、标签和容器名都是 `blog`'}
  set-the-indentation/1:
  - {id: settings-saved, cel: '["(et|expandtab)", "(ts|tabstop|sts|softtabstop)=2", "(sw|shiftwidth)=2"].all(option, lines(files[".vimrc"]).exists(line, line.matches("^(:?se|au).* " + option + "( |$)")))', en: '`~/.vimrc` has the three settings', zh: '`~/.vimrc` 中有这三项设置', enFail: 'Compare `cat ~/.vimrc` with the line above, letter by letter. It must start with `set`.', zhFail: '运行 `cat ~/.vimrc`，与上面那一行逐个字母对照。开头必须是 `set`。'}
  indent-a-block/1:
  - {id: env-in-the-container, cel: 'fromYaml(files["api.yaml"]).exists(p, envOf(p)["MODE"] == "live")', en: 'In `api.yaml`, the container has the variable `MODE`', zh: '`api.yaml` 中的容器有变量 `MODE`', enFail: '`env` needs four spaces before it, and the two lines below must move as far.', zhFail: '`env` 前面需要四个空格，下面两行也要移动同样的距离。'}
  edit-an-object/1:
  - {id: four-pods, cel: 'isReady(deploy["web"], 4)', en: '`web` has 4 ready Pods', zh: '`web` 有 4 个就绪的 Pod'}
  repair-a-manifest/1:
  - {id: called-shop, cel: 'files["shop.yaml"].contains("shop") && !files["shop.yaml"].contains("store")', en: '`shop.yaml` says `shop` wherever it said `store`', zh: '`shop.yaml` 中的 `store` 都改成了 `shop`'}
  - {id: only-the-currency, cel: 'fromYaml(files["shop.yaml"]).exists(d, envOf(d)["CURRENCY"] == "EUR" && !("DEBUG" in envOf(d)))', en: 'Its container has `CURRENCY`, and no `DEBUG`', zh: '其中的容器有 `CURRENCY`，没有 `DEBUG`'}
  - {id: shop-runs, cel: 'isReady(deploy["shop"], 2) && fromYaml(files["shop.yaml"]).exists(d, d.spec.replicas == 2 && envOf(d) == envOf(deploy["shop"]))', en: '`shop` has 2 ready Pods, as the file describes them', zh: '`shop` 有 2 个就绪的 Pod，并且与文件一致'}
