minutes: 1
lesson: secrets
bullets: [A3.2, D4.6]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  word: [maple, river, cloud]
  n: {from: 100, to: 999}
run:
  - kubectl create secret generic __app__-db --from-literal=user=__app__ --from-literal=password=__word__-__n__
title:
  en: Read a value of a Secret
  zh: 读取 Secret 中的值
text:
  en: Write the password in the Secret `__app__-db` to `~/password.txt`, as plain text.
  zh: 把 Secret `__app__-db` 中的密码以明文写入 `~/password.txt`。
wait: 15s
goals:
  - id: answer
    points: 1
    cel: files["password.txt"].trim() == "__word__-__n__"
    en: '`password.txt` contains `__word__-__n__`'
    zh: '`password.txt` 的内容是 `__word__-__n__`'
explanation:
  en: The values of a Secret are encoded in base64, not encrypted. `kubectl get secret NAME -o jsonpath='{.data.KEY}' | base64 -d` prints one as plain text.
  zh: Secret 中的值只是经过 base64 编码，并没有加密。`kubectl get secret NAME -o jsonpath='{.data.KEY}' | base64 -d` 可以输出其中一个值的明文。
solutions:
  jsonpath:
    - kubectl get secret __app__-db -o jsonpath='{.data.password}' | base64 -d > ~/password.txt
  yaml:
    - kubectl get secret __app__-db -o yaml | awk '/ password:/ {print $2}' | base64 -d > password.txt
wrong:
  encoded:
    points: 0
    run:
      - kubectl get secret __app__-db -o jsonpath='{.data.password}' > password.txt
undo:
  - rm password.txt
