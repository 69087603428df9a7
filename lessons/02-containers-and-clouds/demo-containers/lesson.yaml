format: 1
id: containers-demo
kind: demo
minutes: 10
topic: basics
difficulty: beginner
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files:
    - {path: shop/Dockerfile, from: shop.Dockerfile}
    - {path: shop/index.html, from: index.html}
    - pods.yaml
  run: ['docker login -u learner -p secret', 'docker build -q -t learner/shop:v1 shop', 'touch kernel.txt']
  until: '"kernel.txt" in files'
steps:
  - id: build
    subject: {show: image-layers}
    goals:
      - {id: built, cel: 'builds.exists(b, "learner/shop:v2" in b.names && b.built == 1)'}
    wait: 5s
  - id: run
    subject: {show: image-layers}
    camera:
      - {cue: pulling, when: 'size(pods) > 0', speed: 1}
    goals:
      - {id: running, cel: 'isReady(po["shop-a"]) && isReady(po["shop-b"])'}
    wait: 15s
  - id: kernel
    subject: {show: pod, of: [pod/shop-a, pod/shop-b], fields: [pods, node, distribution], laterFields: [kernel], numbers: []}
    predict:
      id: which-kernel
      done: 'files["kernel.txt"].contains(".")'
      options:
        own: '!files["kernel.txt"].contains("-generic")'
        node: 'files["kernel.txt"].contains("-generic")'
      answer: node
    goals:
      - {id: printed, cel: 'files["kernel.txt"].contains(".")'}
    wait: 5s
  - id: processes
    subject: {show: pod, of: pod/shop-a, fields: [node, processes], numbers: []}
    goals:
      - {id: listed, history: {used: [ps]}}
    wait: 5s
  - id: change-a-file
    subject:
      show: files
      files: ['pod/shop-a:/usr/share/nginx/html/index.html', 'pod/shop-b:/usr/share/nginx/html/index.html']
      fields: [lines, image]
      numbers: []
    predict:
      id: other-container
      done: &changed 'containers.exists(c, c.pod == "shop-a" && c.files["/usr/share/nginx/html/index.html"].contains("free"))'
      after: 2s
      options:
        changed: 'containers.exists(c, c.pod == "shop-b" && c.files["/usr/share/nginx/html/index.html"].contains("free"))'
        unchanged: 'containers.exists(c, c.pod == "shop-b" && c.files["/usr/share/nginx/html/index.html"].contains("4 euros"))'
      answer: unchanged
    goals:
      - {id: changed, cel: *changed, holdFor: 2s}
    wait: 5s
  - id: restart
    subject:
      show: compare
      of: pod/shop-a
      rows:
        - [{file: /usr/share/nginx/html/index.html}]
        - [{cel: 'po["shop-a"].status.containerStatuses[0].restartCount', label: RESTARTS}]
      numbers: []
    predict:
      id: after-restart
      done: &restarted 'po["shop-a"].status.containerStatuses.exists(c, c.ready && c.restartCount > 0)'
      options:
        kept: *changed
        lost: 'containers.exists(c, c.pod == "shop-a" && c.files["/usr/share/nginx/html/index.html"].contains("4 euros"))'
      answer: lost
    goals:
      - {id: restarted, cel: *restarted}
    wait: 10s
  - id: orchestrate
    subject: {show: machines, of: [machine/worker-1, machine/worker-2, deploy/shop], fields: [system, hypervisor, provider], numbers: []}
    setup: {run: ['kubectl delete -f pods.yaml']}
    camera:
      - {cue: placing, when: '"shop" in deploy', speed: 1}
    goals:
      - {id: four-run, cel: 'isReady(deploy["shop"], 4)'}
    wait: 20s
solutions:
  shown:
    build: ['echo Tea: 4 euros > shop/index.html', 'docker build -q -t learner/shop:v2 shop']
    run: ['docker push -q learner/shop:v2 && kubectl apply -f pods.yaml']
    kernel: ['kubectl exec shop-a -- uname -r | tee kernel.txt']
    processes: ["ssh worker-1 ps -ef | grep 'nginx: master'"]
    change-a-file: ["kubectl exec shop-a -- sh -c 'echo Tea: free > /usr/share/nginx/html/index.html'"]
    restart: ['kubectl exec shop-a -- kill 1', {wait: 3s}, 'kubectl get pods']
    orchestrate: ['kubectl create deployment shop --image=learner/shop:v2 --replicas=4']
