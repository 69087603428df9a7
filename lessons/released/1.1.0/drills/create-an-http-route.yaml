# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  gateway: [edge, public]
  port: [8000, 8080, 9000]
wait: '15s'
editions:
  task/1:
  - {id: parent, points: 1, cel: 'custom["HTTPRoute"].byName("default", "__app__").spec.parentRefs.exists(p, p.kind == "Gateway" && p.name == "__gateway__" && (!has(p.namespace) || p.namespace == "default"))', en: 'The HTTPRoute `__app__` names the Gateway `__gateway__` as its parent', zh: 'HTTPRoute `__app__` 的父资源是 Gateway `__gateway__`'}
  - {id: rule, points: 1, cel: 'missingRoutes("httproute/__app__ in default", ["__app__.example.com/*=__app__:__port__"]) == [] && extraRoutes("httproute/__app__ in default", ["__app__.example.com/*=__app__:__port__"]) == []', en: 'It routes only the host `__app__.example.com`, and sends all its paths to `__app__:__port__`', zh: '它只转发主机名 `__app__.example.com`，并把其所有路径发往 `__app__:__port__`'}
