# Prepares a Rocky Linux machine as far as the Ubuntu lessons have taught it, and adds the Kubernetes repository.
swapoff -a
sed -i /swap/d /etc/fstab
echo br_netfilter > /etc/modules-load.d/k8s.conf
modprobe br_netfilter
echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf
sysctl --system
dnf config-manager --add-repo https://download.docker.com/linux/rhel/docker-ce.repo
dnf install -y containerd.io
containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' > /etc/containerd/config.toml
systemctl enable --now containerd
cat > /etc/yum.repos.d/kubernetes.repo <<EOF
[kubernetes]
name=Kubernetes
baseurl=https://pkgs.k8s.io/core:/stable:/v1.37/rpm/
enabled=1
gpgcheck=1
gpgkey=https://pkgs.k8s.io/core:/stable:/v1.37/rpm/repodata/repomd.xml.key
exclude=kubelet kubeadm kubectl cri-tools kubernetes-cni
EOF
