minutes: 2
lesson: eleven-steps
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  image: [nginx:1.30, nginx:1.31, httpd:2.4]
host: control-plane
title:
  en: Run a static Pod
  zh: 运行静态 Pod
text:
  en: Make the kubelet on `control-plane` run a static Pod named `__app__`, with the image `__image__`.
  zh: 让 `control-plane` 上的 kubelet 用镜像 `__image__` 运行一个名为 `__app__` 的静态 Pod。
wait: 40s
goals:
  - id: static
    points: 1
    cel: >-
      allPods.exists(p, p.metadata.name == "__app__-control-plane" &&
      p.metadata.ownerReferences.exists(o, o.kind == "Node" && o.name == "control-plane") &&
      p.status.containerStatuses.exists(c, c.image == "__image__") && isReady(p))
    en: The static Pod runs `__image__`, and is listed as `__app__-control-plane`
    zh: 静态 Pod 运行 `__image__`，并以 `__app__-control-plane` 的名称列出
explanation:
  en: The kubelet runs every Pod manifest in `/etc/kubernetes/manifests`, and adds the node's name to the Pod's. `kubectl run NAME --image=IMAGE --dry-run=client -o yaml` prints such a manifest.
  zh: kubelet 会运行 `/etc/kubernetes/manifests` 中的每个 Pod 清单，并在 Pod 名称后加上节点名。`kubectl run NAME --image=IMAGE --dry-run=client -o yaml` 可以生成这样的清单。
solutions:
  generated:
    - kubectl run __app__ --image=__image__ --dry-run=client -o yaml > /etc/kubernetes/manifests/__app__.yaml
  written:
    - |
      cat > /etc/kubernetes/manifests/__app__.yaml <<EOF
      apiVersion: v1
      kind: Pod
      metadata:
        name: __app__
      spec:
        containers:
        - name: web
          image: docker.io/library/__image__
      EOF
wrong:
  ordinary-pod:
    points: 0
    run:
      - kubectl run __app__-control-plane --image=__image__
  only-the-mirror-pod:
    points: 0
    run:
      - kubectl run __app__ --image=nginx:1.26 --dry-run=client -o yaml > /etc/kubernetes/manifests/__app__.yaml
      - {wait: 30s}
      - kubectl set image pod/__app__-control-plane __app__=__image__
undo:
  - rm /etc/kubernetes/manifests/__app__.yaml
