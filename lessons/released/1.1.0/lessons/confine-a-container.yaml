# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  change-the-site/1:
  - {id: defaced, cel: 'requests.exists(r, r.body.contains("Hacked"))', en: 'The site answers `Hacked`', zh: '网站返回 `Hacked`'}
  read-only-root/1:
  - {id: read-only, cel: 'securityContextOf(deploy["web"]).readOnlyRootFilesystem && isReady(deploy["web"]) && size(pods.filter(p, selects(deploy["web"].spec.selector, p))) == deploy["web"].spec.replicas', en: '`web` is rolled out, with a read-only root', zh: '`web` 已完成更新，根文件系统只读', enFail: 'If the new Pod crashes, its log names the path that it cannot write.', zhFail: '如果新 Pod 崩溃，日志会写明它无法写入的路径。'}
  - {id: none-failed, cel: 'visitors.failed == 0', en: 'No request has failed', zh: '没有请求失败'}
  what-is-left/1:
  - {id: tried, cel: 'containers.exists(c, "/run/tool" in c.files || "/dev/shm/tool" in c.files)', en: 'You have tried to create the files', zh: '已尝试创建这些文件'}
  load-a-profile/1:
  - {id: on-first, cel: 'deniesWrite(machines["worker-1"].appArmorProfiles["web"], "/dev/shm/tool")', en: 'The profile `web` is loaded on `worker-1`', zh: '`worker-1` 已加载配置文件 `web`'}
  - {id: on-second, cel: 'deniesWrite(machines["worker-2"].appArmorProfiles["web"], "/dev/shm/tool")', en: 'It is loaded on `worker-2`', zh: '`worker-2` 也已加载'}
  use-the-profile/1:
  - {id: confined, cel: 'securityContextOf(deploy["web"]).appArmorProfile.localhostProfile == "web"', en: 'The container uses the profile `web`', zh: '容器使用配置文件 `web`'}
  - {id: read-only, cel: 'securityContextOf(deploy["web"]).readOnlyRootFilesystem && isReady(deploy["web"]) && size(pods.filter(p, selects(deploy["web"].spec.selector, p))) == deploy["web"].spec.replicas', en: '`web` is rolled out, still with a read-only root', zh: '`web` 已完成更新，根文件系统仍然只读'}
  - {id: none-failed, cel: 'visitors.failed == 0', en: 'No request has failed', zh: '没有请求失败'}
  your-turn/1:
  - {id: pages-protected, cel: '["worker-1", "worker-2"].all(n, ["index.html", "new", "help/index.html", "a/b/c"].all(file, deniesWrite(machines[n].appArmorProfiles["wiki"], "/usr/share/nginx/html/pages/" + file)))', en: 'The profile `wiki` protects the pages on `worker-1` and `worker-2`', zh: '`worker-1` 和 `worker-2` 上的配置文件 `wiki` 保护页面', enFail: 'The name after `profile` must be `wiki`, and a `deny` rule must match every file below `pages`. After each edit, copy and load it on both workers.', zhFail: '`profile` 后面的名字必须是 `wiki`，且 `deny` 规则要匹配 `pages` 下的所有文件。每次修改后，都要在两个工作节点上重新复制并加载。'}
  - {id: confined, cel: 'securityContextOf(deploy["wiki"]).appArmorProfile.localhostProfile == "wiki" && securityContextOf(deploy["wiki"]).readOnlyRootFilesystem && isReady(deploy["wiki"])', en: '`wiki` is ready, with that profile and a read-only root', zh: '`wiki` 已就绪，使用该配置文件，且根文件系统只读', enFail: 'If the new Pod crashes, read its log. This nginx writes to the same directories as that of `web`.', zhFail: '如果新 Pod 崩溃，请查看日志。这个 nginx 要写入的目录与 `web` 的相同。'}
  - {id: uploads-work, cel: '[mountAt(deploy["wiki"], "/usr/share/nginx/html/uploads")].all(m, m.name != "" && !m.readOnly) && ["worker-1", "worker-2"].all(n, !("wiki" in machines[n].appArmorProfiles) || !deniesWrite(machines[n].appArmorProfiles["wiki"], "/usr/share/nginx/html/uploads/photo.png"))', en: '`uploads` is writable', zh: '`uploads` 可写'}
  - none-failed
