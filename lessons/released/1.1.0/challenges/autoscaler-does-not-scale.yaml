# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: can-scale, cel: 'hpa["web"].spec.scaleTargetRef.name == "web" && hpa["web"].spec.maxReplicas > hpa["web"].spec.minReplicas && hpa["web"].status.conditions.exists(c, c.type == "ScalingActive" && c.status == "True")', en: 'The autoscaler `web` can add Pods, and has a measurement to scale by (allow a minute)', zh: 'HPA `web` 可以增加 Pod，并得到了可用于扩缩的测量值（可能需要一分钟）', enFail: '', zhFail: ''}
  - {id: programs, forbid: [program, arguments], en: 'The existing containers keep their programs and arguments', zh: '原有容器的程序和参数保持不变', enFail: '', zhFail: ''}
  - {id: unedited-pods, about: cause, forbid: [edited-pod], en: 'No Pod was changed by hand, so new Pods will behave the same', zh: '没有 Pod 被手动修改，新建的 Pod 也会有同样的表现', enFail: '', zhFail: ''}
