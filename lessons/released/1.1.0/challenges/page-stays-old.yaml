# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  hasOtherRoot: 'podSpecOf(deploy["web"]).containers.exists(c, c.volumeMounts.exists(v, v.subPath == "" && "ConfigMap/page" in mountAt(deploy["web"], v.mountPath, c.name).sources && ([(c.command + c.args).join(" ")].all(line, line.contains(cleanPath(v.mountPath)) && line.matches("/etc/nginx/|ln -[a-z]*s")) || configmaps.exists(m, m.data.exists(k, m.data[k].matches("(root|alias)[^/;]+" + cleanPath(v.mountPath) + "/?[ ;\"]")) && c.volumeMounts.exists(w, ("ConfigMap/" + m.metadata.name) in mountAt(deploy["web"], w.mountPath, c.name).sources)))))'
editions:
  mend/3:
  - {id: new-page, cel: 'isReady(deploy["web"]) && (runningContainersOf(deploy["web"]).exists(c, c.files["/usr/share/nginx/html/index.html"].contains("Open until six")) || hasOtherRoot)', en: 'The page in `web` says “Open until six”', zh: '`web` 里的网页内容是“Open until six”', enFail: '', zhFail: ''}
  - {id: follows-changes, about: cause, cel: '[cm["page"]].all(c, !has(c.immutable) || !c.immutable) && (hasOtherRoot || podSpecOf(deploy["web"]).containers.exists(c, [mountAt(deploy["web"], "/usr/share/nginx/html/index.html", c.name)].all(m, "ConfigMap/page" in m.sources && !m.mountPath.endsWith(".html") && c.volumeMounts.exists(v, cleanPath(v.mountPath) == cleanPath(m.mountPath) && v.subPath == ""))))', en: 'Later changes to the page will arrive without a restart', zh: '以后修改网页时，不用重启也能生效', enFail: '', zhFail: ''}
  - {id: answers, request: {to: deploy/web, port: 80, body: 'Open until six'}, en: '`web` serves that page', zh: '`web` 能返回这个网页', enFail: '', zhFail: ''}
