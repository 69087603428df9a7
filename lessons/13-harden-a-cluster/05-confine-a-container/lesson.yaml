format: 1
id: confine-a-container
minutes: 15
topic: security
difficulty: advanced
requires: [security-contexts, containers-and-vms]
teaches: [security-context.read-only-root, apparmor]
curriculum: {CKAD: [application-environment-configuration-and-security]}
bullets: [D4.8]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
chart: folded
setup:
  apply: [web.yaml]
  run:
    - 'for node in control-plane worker-1 worker-2; do ssh $node mkdir -p /etc/apparmor.d; done'
    - 'kubectl create service nodeport web --tcp=80 --node-port=30080'
  until: 'isReady(deploy["web"]) && "web" in svc'
steps:
  - id: change-the-site
    subject:
      show: files
      files: ['deploy/web:/usr/share/nginx/html/index.html#Hacked#<title>']
      fields: [lines, mounts, image]
      numbers: []
    setup: {run: [{wait: 2s}], visitors: {to: svc/web, rate: 1}}
    goals:
      - {id: defaced, cel: 'requests.exists(r, r.body.contains("Hacked"))'}
    hints:
      - {id: in-order}
    wait: 5s
  - id: read-only-root
    subject:
      show: files
      files:
        - 'deploy/web:/usr/share/nginx/html/index.html#Hacked#<title>'
        - 'deploy/web:/var/cache/nginx/client_temp'
        - 'deploy/web:/run/nginx.pid#none'
      fields: [lines, mounts, image]
      numbers: []
    open: web.yaml
    goals:
      - &read-only {id: read-only, cel: 'securityContextOf(deploy["web"]).readOnlyRootFilesystem && isReady(deploy["web"]) && size(pods.filter(p, selects(deploy["web"].spec.selector, p))) == deploy["web"].spec.replicas'}
      - &none-failed {id: none-failed, cel: 'visitors.failed == 0'}
    hints:
      - {id: second-volume}
      - id: cannot-write
        when: 'securityContextOf(deploy["web"]).readOnlyRootFilesystem && ["/run", "/var/run"].all(path, mountAt(deploy["web"], path).name == "")'
    wait: 20s
  - id: what-is-left
    subject:
      show: files
      files: ['deploy/web:/usr/bin/tool', 'deploy/web:/run/tool', 'deploy/web:/dev/shm/tool']
      fields: []
      laterFields: [mounts, image]
      numbers: []
    predict:
      id: which-files
      done: &written 'containers.exists(c, "/run/tool" in c.files || "/dev/shm/tool" in c.files)'
      after: 1s
      options:
        one: '!containers.exists(c, "/dev/shm/tool" in c.files)'
        two: 'containers.exists(c, "/dev/shm/tool" in c.files && !("/usr/bin/tool" in c.files))'
        three: 'containers.exists(c, "/dev/shm/tool" in c.files && "/usr/bin/tool" in c.files)'
      ordered: true
      answer: two
    goals:
      - {id: tried, cel: *written}
    hints:
      - {id: read-the-errors}
    wait: 5s
  - id: load-a-profile
    subject:
      show: files
      files: ['worker-1:/etc/apparmor.d/web#deny', 'worker-2:/etc/apparmor.d/web#deny']
      fields: [lines, apparmor]
      numbers: []
    setup: {files: [web.profile]}
    open: web.profile
    goals:
      - {id: on-first, cel: 'deniesWrite(machines["worker-1"].appArmorProfiles["web"], "/dev/shm/tool")'}
      - {id: on-second, cel: 'deniesWrite(machines["worker-2"].appArmorProfiles["web"], "/dev/shm/tool")'}
    hints:
      - {id: copy-and-load}
    wait: 5s
  - id: use-the-profile
    subject:
      show: compare
      of: [deploy/web, machine/worker-1, machine/worker-2]
      rows:
        - - label: localhostProfile
            cel: 'securityContextOf(deploy["web"]).appArmorProfile.localhostProfile'
          - label: AppArmor
            cel: '"web" in machines["worker-1"].appArmorProfiles ? "web" : "-"'
          - label: AppArmor
            cel: '"web" in machines["worker-2"].appArmorProfiles ? "web" : "-"'
        - - label: readOnlyRootFilesystem
            cel: 'securityContextOf(deploy["web"]).readOnlyRootFilesystem'
          - {file: /etc/apparmor.d/web, label: deny, match: 'deny (\S+ w)'}
          - {file: /etc/apparmor.d/web, label: deny, match: 'deny (\S+ w)'}
      fields: [old]
      numbers: []
    open: web.yaml
    goals:
      - {id: confined, cel: 'securityContextOf(deploy["web"]).appArmorProfile.localhostProfile == "web"'}
      - *read-only
      - *none-failed
    hints:
      - {id: same-context}
      - {id: unknown-name, when: '!(securityContextOf(deploy["web"]).appArmorProfile.localhostProfile in machines["worker-1"].appArmorProfiles)'}
    wait: 20s
  - id: your-turn
    subject:
      show: compare
      of: [deploy/wiki, machine/worker-1, machine/worker-2]
      rows:
        - - label: localhostProfile
            cel: 'securityContextOf(deploy["wiki"]).appArmorProfile.localhostProfile'
          - label: AppArmor
            cel: '"wiki" in machines["worker-1"].appArmorProfiles ? "wiki" : "-"'
          - label: AppArmor
            cel: '"wiki" in machines["worker-2"].appArmorProfiles ? "wiki" : "-"'
        - - label: readOnlyRootFilesystem
            cel: 'securityContextOf(deploy["wiki"]).readOnlyRootFilesystem'
          - {file: /etc/apparmor.d/wiki, label: deny, match: 'deny .*(/pages/\S* w)'}
          - {file: /etc/apparmor.d/wiki, label: deny, match: 'deny .*(/pages/\S* w)'}
      fields: [old]
      numbers: []
    setup:
      apply: [wiki.yaml]
      run:
        - {visitors: svc/web, rate: 0}
        - 'kubectl expose deployment wiki --port=80'
        - 'kubectl rollout status deployment wiki --timeout=90s'
        - {wait: 2s}
      visitors: {to: svc/wiki, paths: [/pages/], rate: 1}
    open: wiki.yaml
    goals:
      - id: pages-protected
        cel: >-
          ["worker-1", "worker-2"].all(n, ["index.html", "new", "help/index.html", "a/b/c"].all(file,
          deniesWrite(machines[n].appArmorProfiles["wiki"], "/usr/share/nginx/html/pages/" + file)))
      - id: confined
        cel: >-
          securityContextOf(deploy["wiki"]).appArmorProfile.localhostProfile == "wiki"
          && securityContextOf(deploy["wiki"]).readOnlyRootFilesystem && isReady(deploy["wiki"])
      - id: uploads-work
        cel: >-
          [mountAt(deploy["wiki"], "/usr/share/nginx/html/uploads")].all(m, !m.readOnly
          && m.name == mountAt(deploy["wiki"], "/usr/share/nginx/html/pages").name && m.name != "")
          && ["worker-1", "worker-2"].all(n, !("wiki" in machines[n].appArmorProfiles)
          || !deniesWrite(machines[n].appArmorProfiles["wiki"], "/usr/share/nginx/html/uploads/photo.png"))
      - *none-failed
    hints:
      - {id: copy-the-profile, for: [pages-protected]}
      - {id: like-web, for: [confined, uploads-work]}
      - id: not-loaded
        when: >-
          ["worker-1", "worker-2"].exists(n, !(securityContextOf(deploy["wiki"]).appArmorProfile.localhostProfile in machines[n].appArmorProfiles))
      - id: one-star
        when: >-
          ["worker-1", "worker-2"].exists(n, deniesWrite(machines[n].appArmorProfiles["wiki"], "/usr/share/nginx/html/pages/index.html")
          && !deniesWrite(machines[n].appArmorProfiles["wiki"], "/usr/share/nginx/html/pages/help/index.html"))
      - id: too-wide
        when: '["worker-1", "worker-2"].exists(n, deniesWrite(machines[n].appArmorProfiles["wiki"], "/usr/share/nginx/html/uploads/photo.png"))'
      - id: init-confined
        when: 'securityContextOf(deploy["wiki"], "build").appArmorProfile.localhostProfile == "wiki" && podsOf(deploy["wiki"]).exists(p, p.status.initContainerStatuses.exists(c, c.restartCount > 0))'
    wait: 20s
waive:
  G19 subject what-is-left: The picture shows that /usr/bin/tool could not be created.
solutions:
  from-files:
    change-the-site: &deface
      - "kubectl exec deploy/web -- sh -c 'echo Hacked > /usr/share/nginx/html/index.html'"
      - 'curl worker-1:30080'
    read-only-root: [&volumes {write: web.yaml, from: solutions/read-only.yaml}, &apply-web 'kubectl apply -f web.yaml']
    what-is-left: &touch ['kubectl exec deploy/web -- touch /usr/bin/tool /run/tool /dev/shm/tool']
    load-a-profile:
      - 'scp web.profile worker-1:/etc/apparmor.d/web'
      - 'ssh worker-1 apparmor_parser -r /etc/apparmor.d/web'
      - 'scp web.profile worker-2:/etc/apparmor.d/web'
      - 'ssh worker-2 apparmor_parser -r /etc/apparmor.d/web'
    use-the-profile: [&web {write: web.yaml, from: solutions/web.yaml}, *apply-web]
    your-turn:
      - &profile {write: wiki.profile, from: solutions/wiki.profile}
      - &load 'for node in worker-1 worker-2; do scp wiki.profile $node:/etc/apparmor.d/wiki; ssh $node apparmor_parser -r /etc/apparmor.d/wiki; done'
      - &wiki {write: wiki.yaml, from: solutions/wiki.yaml}
      - &apply-wiki 'kubectl apply -f wiki.yaml'
  other-spellings:
    change-the-site: *deface
    read-only-root: [*volumes, "sed 's|/run|/var/run|' web.yaml | kubectl apply -f -"]
    what-is-left: *touch
    load-a-profile: ['for node in worker-1 worker-2; do ssh $node apparmor_parser < web.profile; done']
    use-the-profile:
      - "kubectl patch deployment web -p 'spec: {template: {spec: {securityContext: {appArmorProfile: {type: Localhost, localhostProfile: web}}}}}'"
    your-turn: ["sed 's|web|wiki|; s|deny .*|audit deny /**/pages/{,**} w,|' web.profile > wiki.profile", *load, *wiki, *apply-wiki]
rejects:
  one-volume:
    read-only-root: {run: [*volumes, "sed -i '/name: run/d' web.yaml", *apply-web], fails: [read-only], hint: cannot-write}
  file-name:
    use-the-profile: {run: [*web, "sed -i 's/Profile: web/Profile: web.profile/' web.yaml", *apply-web], fails: [confined, read-only], hint: unknown-name}
  not-loaded:
    your-turn: {run: [*wiki, *apply-wiki], fails: [pages-protected, confined], hint: not-loaded}
  one-star:
    your-turn: {run: [*profile, "sed -i 's|pages/[*]|pages/|' wiki.profile", *load, *wiki, *apply-wiki], fails: [pages-protected], hint: one-star}
  whole-volume:
    your-turn: {run: [*profile, "sed -i 's|pages/||' wiki.profile", *load, *wiki, *apply-wiki], fails: [uploads-work], hint: too-wide}
  whole-pod:
    your-turn:
      run: [*profile, *load, "kubectl patch deployment wiki -p 'spec: {template: {spec: {securityContext: {appArmorProfile: {type: Localhost, localhostProfile: wiki}}}}}'"]
      fails: [confined]
      hint: init-confined
