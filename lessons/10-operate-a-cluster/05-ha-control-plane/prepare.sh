# Prepares a machine for kubeadm.
swapoff -a
sed -i /swap/d /etc/fstab
echo br_netfilter > /etc/modules-load.d/k8s.conf
modprobe br_netfilter
echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf
sysctl --system
repository=https://pkgs.k8s.io/core:/stable:/v1.37/deb/
curl -fsSL ${repository}Release.key | gpg --dearmor -o /etc/apt/keyrings/k8s.gpg
echo "deb [signed-by=/etc/apt/keyrings/k8s.gpg] $repository /" > /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-get install -y containerd kubelet kubeadm kubectl etcd-client
apt-mark hold kubelet kubeadm kubectl
mkdir -p /etc/containerd
containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' > /etc/containerd/config.toml
systemctl restart containerd
