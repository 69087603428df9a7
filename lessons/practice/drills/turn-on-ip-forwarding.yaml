minutes: 2
lesson: only-a-computer
bullets: [A4.2]
version: 1.37
random: by-purpose
host: __node__
vary:
  node: [worker-1, worker-2]
run:
  - ssh __node__ "sed -i /ip_forward/d /etc/sysctl.d/k8s.conf; sysctl -w net.ipv4.ip_forward=0 > /dev/null"
title:
  en: Turn on IP forwarding
  zh: 开启 IP 转发
text:
  en: Make the kernel of `__node__` forward IPv4 packets now, and store that setting in a sysctl file for the next boot.
  zh: 让 `__node__` 的内核转发 IPv4 数据包。设置要立即生效，并写入 sysctl 配置文件，供下次开机使用。
wait: 15s
goals:
  - id: now
    points: 1
    run: ssh __node__ sysctl net.ipv4.ip_forward
    prints: ip_forward = 1
    en: '`net.ipv4.ip_forward` is 1'
    zh: '`net.ipv4.ip_forward` 为 1'
  # A reboot would prove nothing, since the network plugin also turns forwarding on.
  - id: configured
    points: 1
    run: ssh __node__ "sysctl -w net.ipv4.ip_forward=0 > /dev/null; sysctl --system > /dev/null; sysctl net.ipv4.ip_forward"
    prints: ip_forward = 1
    en: The sysctl files that are read at boot set it to 1
    zh: 开机时读取的 sysctl 配置文件把它设为 1
explanation:
  en: '`sysctl -w` changes only the running kernel. Write `net.ipv4.ip_forward = 1` to a `.conf` file in `/etc/sysctl.d`, which is read at boot, and load it now with `sysctl --system`.'
  zh: '`sysctl -w` 只修改正在运行的内核。把 `net.ipv4.ip_forward = 1` 写入 `/etc/sysctl.d` 下的 `.conf` 文件，开机时就会读取；再用 `sysctl --system` 立即加载。'
solutions:
  own-file:
    - echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/forward.conf
    - sysctl --system
  main-file:
    - sysctl -w net.ipv4.ip_forward=1 >> /etc/sysctl.conf
wrong:
  until-reboot:
    points: 1
    run:
      - sysctl -w net.ipv4.ip_forward=1
undo:
  - rm /etc/sysctl.d/forward.conf; sysctl -w net.ipv4.ip_forward=0
