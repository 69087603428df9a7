format: 1
id: own-controller
minutes: 15
topic: cluster
difficulty: advanced
requires: [crds-and-operators, how-a-controller-works]
teaches: [operator, controller.reconcile, controller.owner-reference]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [controller.mjs, api.mjs, run.sh, role.yaml, controller.yaml, site-crd.yaml, sites.yaml]
  run:
    - 'kubectl create configmap site-controller --save-config --from-file=controller.mjs --from-file=api.mjs'
    - 'kubectl apply -f site-crd.yaml -f role.yaml -f controller.yaml'
    - 'kubectl wait crd/sites.example.com --for=condition=Established && kubectl apply -f sites.yaml'
  until: 'isReady(deploy["blog"]) && isReady(deploy["docs"])'
names:
  docs: 'custom["Site"].filter(s, s.metadata.name == "docs")'
  account: '"system:serviceaccount:default:site-controller"'
  # The step's writes, as in "hand delete Service/blog, code create Service/blog". A restart is a write too.
  story: 'writes.map(w, (w.user == account && !w.reason.startsWith("kubectl") ? "code " : "hand ") + w.verb + " " + w.kind + "/" + w.name).join(", ")'
steps:
  - id: reconcile
    subject: {show: exchange, of: [deploy/blog, deploy/docs], fields: [objects, watch, reason]}
    open: controller.mjs
    goals:
      - id: sizes-match
        cel: >-
          isReady(deploy["blog"], 2) && isReady(deploy["docs"], 1)
          && story.matches("code \\w+ Deployment/blog") && !story.matches("hand update Deployment/(blog|docs)$")
    hints:
      - {id: like-the-image}
      - {id: scaled-by-hand, when: 'story.matches("hand update Deployment/(blog|docs)$")'}
      - {id: same-for-all, when: 'deploy["docs"].spec.replicas == 2 && custom["Site"].byName("default", "docs").spec.size == 1'}
      - {id: not-running-yet, when: 'files["controller.mjs"] != cm["site-controller"].data["controller.mjs"]'}
      - {id: crashes, when: 'podsOf(deploy["site-controller"]).exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0 && !c.ready))'}
    wait: 15s
  - id: heal
    subject: {show: exchange, of: [deploy/blog, role/site-controller], fields: [objects, watch, reason]}
    open: controller.mjs
    goals:
      - {id: may-watch, cel: 'can(account, "watch", "deployments", "default")'}
      - {id: comes-back, cel: '"blog" in deploy && story.matches("hand delete Deployment/(blog|docs), code create Deployment/")'}
    hints:
      - {id: second-watch}
      - {id: watch-is-forbidden, when: 'story.contains("ConfigMap/site-controller") && !can(account, "watch", "deployments", "default")'}
      - {id: not-noticed, when: '!("blog" in deploy) && can(account, "watch", "deployments", "default")'}
      - {id: created-by-hand, when: 'story.endsWith("hand create Deployment/blog")'}
    wait: 5s
  - id: owner
    subject: {show: exchange, of: [deploy/blog, deploy/docs, '{docs}'], fields: [objects, controllers, reason]}
    open: controller.mjs
    goals:
      - id: blog-is-owned
        cel: >-
          deploy["blog"].metadata.ownerReferences.exists(o, o.uid == custom["Site"].byName("default", "blog").metadata.uid)
          && story.matches("code \\w+ Deployment/blog")
      - {id: docs-is-gone, cel: 'custom["Site"].all(s, s.metadata.name != "docs") && !("docs" in deploy)'}
    hints:
      - {id: where-the-uid-is}
      - {id: left-behind, when: 'custom["Site"].all(s, s.metadata.name != "docs") && size(deploy["docs"].metadata.ownerReferences) == 0'}
    wait: 5s
  - id: restart
    subject: {show: exchange, of: [deploy/site-controller, deploy/blog, deploy/shop], fields: [objects, watch]}
    setup:
      files: [shop.yaml]
      run:
        - 'kubectl scale deployment site-controller --replicas=0'
        - 'kubectl wait pods -l app=site-controller --for=delete'
        - 'kubectl delete deployment blog'
        - 'kubectl apply -f shop.yaml'
    predict:
      id: what-it-finds
      done: 'isReady(deploy["site-controller"])'
      after: 3s
      options:
        neither: '!("blog" in deploy) && !("shop" in deploy)'
        only-shop: '!("blog" in deploy) && "shop" in deploy'
        both: '"blog" in deploy && "shop" in deploy'
      answer: both
    goals:
      - {id: caught-up, cel: '["blog", "shop"].all(n, isReady(deploy[n]) && story.contains("code create Deployment/" + n))'}
    hints:
      - {id: start-and-read}
    wait: 20s
  - id: your-turn
    subject: {show: exchange, of: [svc/blog, svc/shop], fields: [objects, watch, reason]}
    open: controller.mjs
    goals:
      - id: has-services
        cel: >-
          ["blog", "shop"].all(n, svc[n].metadata.ownerReferences.exists(o, o.uid == custom["Site"].byName("default", n).metadata.uid)
          && story.matches("code \\w+ Service/" + n))
      - id: selects-pods
        cel: '["blog", "shop"].all(n, size(podsSelectedBy(svc[n])) > 0 && podsSelectedBy(svc[n]).all(p, p.metadata.labels["site"] == n))'
      - {id: service-comes-back, cel: 'story.matches("hand delete Service/\\w+, code create Service/")'}
      - id: few-permissions
        cel: 'extraPermissions(account, ["* sites.example.com,deployments,services in default"]) == []'
      - {id: blog-answers, request: {to: svc/blog, port: 80}}
      - id: every-site
        trial:
          - >-
            echo '{apiVersion: example.com/v1, kind: Site, metadata: {name: news}, spec: {image: "nginx:1.30"}}' | kubectl -n default create -f -
          - 'sleep 5; kubectl -n default delete service news'
        request: {to: svc/news, port: 80}
    hints:
      - {id: three-parts}
      - {id: service-shape, for: [has-services, selects-pods, blog-answers]}
      - {id: services-forbidden, when: 'story.contains("ConfigMap/site-controller") && !["create", "patch", "watch"].all(v, can(account, v, "services", "default"))'}
      - {id: wrong-selector, when: 'services.exists(s, s.metadata.name in ["blog", "shop"] && s.spec.selector != deploy[s.metadata.name].spec.template.metadata.labels)'}
      - {id: service-by-hand, when: 'story.matches("hand create Service/(blog|shop)$")'}
      - {id: service-stays-away, when: 'story.matches("hand delete Service/(blog|shop)$") && can(account, "watch", "services", "default")'}
      - {id: fixed-names, when: 'story.contains("ConfigMap/site-controller") && files["controller.mjs"].matches("[\"''`](blog|shop)[\"''`]")'}
      - {id: too-powerful, when: 'can(account, "patch", "secrets", "default")'}
    wait: 10s
solutions:
  with-files:
    reconcile: ["sed -i 's/replicas: 1/replicas: site.spec.size/' controller.mjs", 'sh run.sh']
    heal:
      - &allow-watch "sed -i 's/create, patch/create, patch, watch/' role.yaml && kubectl apply -f role.yaml"
      - &add-watch "echo 'watch(deploys, reconcile);' >> controller.mjs"
      - 'sh run.sh'
      - 'kubectl delete deployment blog'
    owner: [{write: controller.mjs, from: solutions/with-owner.mjs}, 'sh run.sh', 'kubectl delete site docs']
    restart: ['kubectl scale deployment site-controller --replicas=1']
    your-turn:
      - &role {write: role.yaml, from: solutions/role.yaml}
      - 'kubectl apply -f role.yaml'
      - &program {write: controller.mjs, from: solutions/controller.mjs}
      - 'sh run.sh'
      - 'kubectl delete service blog'
  with-more-roles:
    reconcile: ["sed -i 's/replicas: 1/replicas: site.spec.size ?? 1/' controller.mjs && sh run.sh"]
    heal:
      - 'kubectl create role watcher --verb=list,watch --resource=deployments && kubectl create rolebinding watcher --role=watcher --serviceaccount=default:site-controller'
      - "echo 'watch(deploys, (name) => reconcile(name));' >> controller.mjs && sh run.sh && kubectl delete deployment blog"
    owner:
      - "sed -i 's/= { name }/= { name, ownerReferences: [{ apiVersion: site.apiVersion, kind: site.kind, name, uid: site.metadata.uid }] }/' controller.mjs && sh run.sh && kubectl delete site docs"
    restart: ['kubectl scale deploy/site-controller --replicas=1']
    your-turn:
      - 'kubectl create role services --verb=get,create,patch,watch --resource=services && kubectl create rolebinding services --role=services --serviceaccount=default:site-controller'
      - *program
      - 'sh run.sh && kubectl delete service blog shop'
rejects:
  scaled-by-hand:
    reconcile: {run: ['kubectl scale deployment blog --replicas=2'], fails: [sizes-match], hint: scaled-by-hand}
  fixed-number:
    reconcile: {run: ["sed -i 's/replicas: 1/replicas: 2/' controller.mjs", 'sh run.sh'], fails: [sizes-match], hint: same-for-all}
  only-saved:
    reconcile: {run: ["sed -i 's/replicas: 1/replicas: site.spec.size/' controller.mjs"], fails: [sizes-match], hint: not-running-yet}
  lost-the-comma:
    reconcile: {run: ["sed -i 's/replicas: 1,/replicas: site.spec.size/' controller.mjs", 'sh run.sh'], fails: [sizes-match], hint: crashes}
  no-permission:
    heal: {run: [*add-watch, 'sh run.sh', 'kubectl delete deployment blog'], fails: [may-watch, comes-back], hint: watch-is-forbidden}
  healed-by-a-restart:
    heal: {run: [*allow-watch, 'kubectl delete deployment blog', {wait: 3s}, 'sh run.sh'], fails: [comes-back], hint: not-noticed}
  healed-by-hand:
    heal: {run: ['kubectl delete deployment blog', 'kubectl create deployment blog --image=nginx:1.30'], fails: [may-watch, comes-back], hint: created-by-hand}
  deleted-too-early:
    owner: {run: ['kubectl delete site docs'], fails: [blog-is-owned, docs-is-gone], hint: left-behind}
  exposed-by-hand:
    your-turn: {run: ['kubectl expose deployment blog --port=80'], fails: [has-services, selects-pods, service-comes-back], hint: service-by-hand}
  old-role:
    your-turn: {run: [*program, 'sh run.sh'], fails: [has-services, selects-pods, service-comes-back], hint: services-forbidden}
  services-not-watched:
    your-turn:
      run: [*role, *program, "sed -i '/^watch(services/d' controller.mjs && kubectl apply -f role.yaml && sh run.sh", 'kubectl delete service blog']
      fails: [has-services, selects-pods, service-comes-back]
      hint: service-stays-away
  wrong-selector:
    your-turn:
      run: [*role, *program, "sed -i 's/selector: labels/selector: { app: name }/' controller.mjs && kubectl apply -f role.yaml && sh run.sh", 'kubectl delete service blog']
      fails: [selects-pods]
      hint: wrong-selector
  fixed-names:
    your-turn:
      run: [*role, *program, "sed -i 's/await apply(services/if ([\"blog\", \"shop\"].includes(name)) &/' controller.mjs && kubectl apply -f role.yaml && sh run.sh", 'kubectl delete service blog']
      fails: [every-site]
      hint: fixed-names
  cluster-admin:
    your-turn:
      run: ['kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:site-controller']
      fails: [has-services, selects-pods, service-comes-back, few-permissions]
      hint: too-powerful
