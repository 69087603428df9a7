minutes: 3
version: 1.37
random: by-purpose
topic: basics
difficulty: beginner
requires: [one-too-many]
run: ['kubectl create deployment web --image=ngnix:1.30']
symptom: 'pods.exists(p, p.status.containerStatuses.exists(c, has(c.state.waiting) && c.state.waiting.reason == "ImagePullBackOff"))'
goals:
  - runs: {of: web, image: nginx, count: 1}
  - serves: {kind: deploy, of: web}
repairs:
  - ['kubectl set image deployment/web ngnix=nginx:1.30']
  - ['kubectl delete deployment web', 'kubectl create deployment web --image=nginx']
wrong:
  restarted: ['kubectl rollout restart deployment web']
  wrong-container:
    run: ['kubectl set image deployment/web nginx=nginx:1.30']
    when: 'typed.exists(t, t.contains(" nginx=nginx")) && containerOf(deploy["web"]).name != "nginx"'
    en: >-
      The left side of `=` must be the container's name, and this container is not named `nginx`. `kubectl get
      deployment web -o wide` shows its name.
    zh: '`=` 左边必须是容器的名字，而这个容器不叫 `nginx`。`kubectl get deployment web -o wide` 会显示它的名字。'
  deleted-the-pod: ['kubectl delete pods -l app=web']
title:
  en: The new web server never starts
  zh: 新建的 Web 服务器起不来
complaint:
  en: “I created the Deployment `web` to run nginx, the same way as always. This time its Pod never starts.”
  zh: “我像往常一样创建了 Deployment `web` 来运行 nginx，这次 Pod 却一直起不来。”
hints:
  - en: Look at the Pod's `STATUS`. Downloading an image is called pulling it.
    zh: 看看 Pod 的 `STATUS`。其中的 pull 是“拉取”，也就是下载镜像。
    look: kubectl get pods
  - en: The kubelet cannot pull the image. Check its name, letter by letter.
    zh: kubelet 拉取不到镜像。请逐个字母检查镜像的名字。
    look: kubectl get deployment web -o wide
  - en: >-
      The image is `ngnix:1.30`, and should be `nginx:1.30`. The container is named `ngnix`, too, and you must use
      that name here: `kubectl set image deployment/web CONTAINER=IMAGE`.
    zh: 镜像写成了 `ngnix:1.30`，应该是 `nginx:1.30`。容器的名字也是 `ngnix`，命令里要照这个名字写：`kubectl set image deployment/web 容器名=镜像`。
mended:
  en: >-
    The name of the **image** had a typo, so the kubelet could not pull it. It tried again after longer and longer
    pauses: that is `ImagePullBackOff`.

    `kubectl describe pod` shows the error under `Events`. Check the name and the tag first: Docker Hub also answers
    “access denied” for an image that does not exist.

    Read more: [Images](https://kubernetes.io/docs/concepts/containers/images/)
  zh: |-
    **镜像**的名字拼错了，kubelet 拉取不到，只好不断重试，间隔越来越长。这就是 `ImagePullBackOff`。
    具体的错误在 `kubectl describe pod` 的 `Events` 里。请先检查镜像的名字和版本：镜像不存在时，Docker Hub 也会回答“access denied”。
    延伸阅读：[镜像](https://kubernetes.io/zh-cn/docs/concepts/containers/images/)
