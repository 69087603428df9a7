# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  allReady: 'size(nodes) == 3 && nodes.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))'
editions:
  mend/3:
  - {id: all-ready, cel: allReady, en: 'All three nodes are `Ready`', zh: '三个节点都是 `Ready`', enFail: '', zhFail: ''}
  - {id: lasts, about: cause, cel: 'allReady && (lines(machines["worker-2"].files["/etc/fstab"]).all(l, !l.startsWith("/swap") || l.contains("noauto")) || !("/swap.img" in machines["worker-2"].files) || fromYaml(machines["worker-2"].files["/var/lib/kubelet/config.yaml"]).exists(c, c.failSwapOn == false) || lines(machines["worker-2"].files["/etc/default/kubelet"]).exists(l, l.matches("^[^#]*--fail-swap-on=false")) || lines(machines["worker-2"].files["/var/lib/kubelet/kubeadm-flags.env"]).exists(l, l.matches("^[^#]*--fail-swap-on=false")))', en: 'The repair will survive the next reboot', zh: '下次重启后，修复依然有效', enFail: '', zhFail: ''}
