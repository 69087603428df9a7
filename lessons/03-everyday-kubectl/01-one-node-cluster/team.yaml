apiVersion: v1
kind: Config
clusters:
  - name: lab
    cluster:
      server: https://192.168.56.10:8443
      certificate-authority: team/ca.crt
users:
  - name: admin
    user:
      client-certificate: team/admin.crt
      client-key: team/admin.key
contexts:
  - name: team
    context:
      cluster: lab
      user: admin
current-context: minikube
