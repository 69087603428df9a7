format: 1
id: cloud-service-models
minutes: 13
topic: basics
difficulty: beginner
requires: [pull-the-plug, containers-and-vms]
teaches: [cloud.iaas, cloud.paas, cloud.saas]
curriculum: {KCNA: [cloud-native-architecture]}
bullets: [K4.2]
world:
  name: three-nodes
  seed: 1
  version: 1.37
  random: by-purpose
setup:
  run: ['ssh worker-1 sudo systemctl stop kubelet']
  until: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status != "True")'
names:
  damaged: 'containers.filter(c, c.name == "nginx" && c.labels["app"] == "shop" && !("/usr/share/nginx/html/index.html" in c.files)).size()'
steps:
  - id: repair-your-vm
    subject: {show: machines, of: machine/worker-1, fields: [status, daemons, hypervisor, provider], numbers: []}
    diagram: {show: machine, of: machine/worker-1}
    goals:
      - {id: node-ready, cel: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")'}
    hints:
      - {id: start-it}
      - {id: on-the-laptop, when: 'typed.exists(t, t.matches("^(sudo )?systemctl")) && !typed.exists(t, t.matches("^ssh( +-[a-z]+)* +[^ ]+ *$")) && machines["worker-1"].units["kubelet"] != "active"'}
    wait: 15s
  - id: break-the-application
    subject: {show: pod, of: deploy/shop, files: ['deploy/shop:/usr/share/nginx/html/index.html'], fields: [pods, ready], numbers: []}
    setup:
      apply: [shop.yaml]
      until: 'deploy["shop"].status.readyReplicas == 2'
    predict:
      id: what-the-platform-does
      done: 'damaged > 0'
      after: 20s
      options:
        repairs: 'damaged == 0'
        reports: 'damaged > 0 && deploy["shop"].status.readyReplicas < 2'
        nothing: 'damaged > 0 && deploy["shop"].status.readyReplicas == 2'
      answer: nothing
    goals:
      - {id: page-deleted, cel: 'damaged > 0', holdFor: 20s}
    hints:
      - {id: run-and-wait}
    wait: 25s
  - id: repair-the-application
    subject: {show: pod, of: deploy/shop, files: ['deploy/shop:/usr/share/nginx/html/index.html'], fields: [pods, ready], numbers: []}
    goals:
      - {id: all-have-the-page, cel: 'damaged == 0 && deploy["shop"].status.readyReplicas >= 2'}
    hints:
      - {id: replace-the-pods}
      - {id: more-replicas, when: 'deploy["shop"].spec.replicas > 2 && damaged > 0'}
    wait: 15s
  - id: choose-a-model
    subject: {show: machine, of: machine/worker-1}
    questions:
      - id: match-the-offers
        type: match
        answer: {linux-server: iaas, run-my-code: paas, web-mail: saas}
      - id: managed-kubernetes
        type: multi
        options: [hardware, control-plane, image, manifests]
        answer: [image, manifests]
  - id: fix-both-layers
    subject:
      show: machines
      of: [machine/worker-1, machine/worker-2, deploy/blog]
      fields: [status, provider]
      laterFields: [daemons]
      numbers: []
    setup:
      apply: [blog.yaml]
      run: ['ssh worker-2 sudo systemctl stop containerd']
      until: 'no["worker-2"].status.conditions.exists(c, c.type == "Ready" && c.status != "True")'
    open: blog.yaml
    goals:
      - {id: nodes-ready, cel: 'size(nodes) == 3 && nodes.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))'}
      - id: blog-runs
        cel: 'isReady(deploy["blog"], 2) && containerOf(deploy["blog"]).image == "nginx:1.30"'
      - {id: file-fixed, cel: 'fromYaml(files["blog.yaml"]).exists(d, d.spec.template.spec.containers[0].image == "nginx:1.30")'}
      - {id: blog-answers, request: {to: deploy/blog, port: 80}}
    hints:
      - {id: check-both-programs, for: [nodes-ready]}
      - {id: check-the-image, for: [blog-runs, file-fixed]}
      - id: kubelet-is-fine
        when: 'typed.exists(t, t.matches("start kubelet")) && machines["worker-2"].units["containerd"] != "active"'
    wait: 30s
solutions:
  as-written:
    repair-your-vm: ['ssh worker-1 sudo systemctl start kubelet']
    break-the-application: ['kubectl exec deployment/shop -- rm /usr/share/nginx/html/index.html']
    repair-the-application: ['kubectl rollout restart deployment/shop']
    fix-both-layers:
      - 'ssh worker-2 sudo systemctl start containerd'
      - 'sed -i s/1.03/1.30/ blog.yaml && kubectl apply -f blog.yaml'
  another-way:
    repair-your-vm: ['ssh worker-1 sudo systemctl restart kubelet']
    break-the-application: ['kubectl exec deployment/shop -- rm /usr/share/nginx/html/index.html']
    repair-the-application: ['kubectl delete pods -l app=shop']
    fix-both-layers:
      - 'sed -i s/1.03/1.30/ blog.yaml && kubectl apply -f blog.yaml && ssh worker-2 sudo systemctl restart containerd'
rejects:
  on-the-laptop:
    repair-your-vm: {run: ['sudo systemctl start kubelet'], fails: [node-ready], hint: on-the-laptop}
  more-replicas:
    repair-the-application: {run: ['kubectl scale deployment shop --replicas=3'], fails: [all-have-the-page], hint: more-replicas}
  kubelet-is-fine:
    fix-both-layers: {run: ['ssh worker-2 sudo systemctl start kubelet'], fails: [nodes-ready, blog-runs, file-fixed], hint: kubelet-is-fine}
