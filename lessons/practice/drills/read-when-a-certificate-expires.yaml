minutes: 1
lesson: certificates-and-users
version: 1.37
random: by-purpose
vary:
  user: [jane, omar, mei, ravi]
  days: [30, 90, 180, 400]
host: control-plane
run:
  - >-
    ssh control-plane "cd /root; openssl genrsa -out __user__.key 2048; openssl req -new -key __user__.key -subj /CN=__user__ -out /tmp/user.csr;
    openssl x509 -req -in /tmp/user.csr -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -days __days__ -out __user__.crt"
title:
  en: Find out when a certificate expires
  zh: 查看证书的到期时间
text:
  en: When does the certificate `/root/__user__.crt` expire? Write only that date and time, as `openssl` prints them, to `/opt/answers/expiry.txt`.
  zh: 证书 `/root/__user__.crt` 何时到期？按 `openssl` 输出的格式，只把这个日期和时间写入 `/opt/answers/expiry.txt`。
wait: 6s
goals:
  - id: date
    points: 1
    run: |
      dates() { grep -oE '[A-Z][a-z]{2} +[0-9]+ [0-9:]{8} [0-9]{4}'; }
      echo wanted notAfter: $(ssh control-plane openssl x509 -in /root/__user__.crt -noout -enddate | dates)
      echo notAfter: $(ssh control-plane cat /opt/answers/expiry.txt | dates)
    values:
      notAfter: '$wanted'
    en: '`/opt/answers/expiry.txt` has the time at which the certificate expires, and no other'
    zh: '`/opt/answers/expiry.txt` 中只有证书的到期时间'
explanation:
  en: '`openssl x509 -in FILE -noout -enddate` prints when any certificate expires. `kubeadm certs check-expiration` lists those of the control plane, and `kubeadm certs renew NAME` renews one of them.'
  zh: '`openssl x509 -in FILE -noout -enddate` 可以查看任意证书的到期时间。`kubeadm certs check-expiration` 会列出控制平面的证书，`kubeadm certs renew NAME` 可以续期其中之一。'
solutions:
  enddate:
    - openssl x509 -in /root/__user__.crt -noout -enddate | cut -d= -f2 | tee /opt/answers/expiry.txt
  text:
    - openssl x509 -in /root/__user__.crt -noout -text | grep 'Not After' > /opt/answers/expiry.txt
wrong:
  start:
    points: 0
    run:
      - openssl x509 -in /root/__user__.crt -noout -startdate > /opt/answers/expiry.txt
undo:
  - rm /opt/answers/expiry.txt
