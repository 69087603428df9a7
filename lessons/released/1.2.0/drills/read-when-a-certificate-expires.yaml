# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  user: [jane, omar, mei, ravi]
wait: '6s'
editions:
  task/2:
  - {id: date, points: 1, run: "dates() { grep -oE '[A-Z][a-z]{2} +[0-9]+ [0-9:]{8} [0-9]{4}'; }\necho wanted notAfter: $(ssh control-plane openssl x509 -in /root/__user__.crt -noout -enddate | dates)\necho notAfter: $(ssh control-plane cat /opt/answers/expiry.txt | dates)\n", values: {notAfter: '$wanted'}, en: '`/opt/answers/expiry.txt` has the time at which the certificate expires, and no other', zh: '`/opt/answers/expiry.txt` 中只有证书的到期时间'}
