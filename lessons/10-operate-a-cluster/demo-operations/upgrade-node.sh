# Upgrades a drained worker whose kubeadm is already new.
# Usage: sh upgrade-node.sh NODE
ssh "$1" "kubeadm upgrade node &&
  apt-mark unhold kubelet && apt-get install -y kubelet=1.37.4-1.1 && apt-mark hold kubelet &&
  systemctl daemon-reload && systemctl restart kubelet"
