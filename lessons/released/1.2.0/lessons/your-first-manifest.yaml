# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
editions:
  read-the-indentation/1: []
  read-the-template/1: []
  fill-the-gaps/1:
  - {id: written, cel: 'fromYaml(files["blog.yaml"]).exists(d, d.kind == "Deployment" && d.metadata.name == "blog" && d.spec.replicas == 2 && podSpecOf(d).containers.exists(c, c.image.matches("(^|/)httpd:2[.]4$")))', en: '`blog.yaml` describes the Deployment', zh: '`blog.yaml` 描述了这个 Deployment', enFail: 'It needs the kind, the name, the number of Pods and the image from the task. *Apply* saves it.', zhFail: '类型、名称、Pod 的数量和镜像都要符合任务要求。点“应用”会保存文件。'}
  - {id: blog-runs, cel: 'podSpecOf(deploy["blog"]).containers.exists(c, c.image.matches("(^|/)httpd:2[.]4$")) && isReady(deploy["blog"], 2)', en: 'Two `blog` Pods run `httpd:2.4`', zh: '两个 `blog` Pod 在运行 `httpd:2.4`', enFail: 'The cluster changes only when you apply the file. The Pods then need a few seconds to start.', zhFail: '应用文件之后，集群才会改变。Pod 还需要几秒钟才能启动。'}
