# What a seed draws from. Never change a released edition, not even its order: append a new one.
- shop:
    wrong-selector: {places: [web, catalog, cart, payments]}
    wrong-target-port: {places: [web, catalog, cart, payments]}
    service-in-wrong-namespace: {places: [catalog, cart, payments]}
    selector-too-broad: {places: [web, catalog, cart, payments], touches: [eviction]}
    scaled-to-zero: {places: [web, catalog, cart, payments]}
    missing-image-tag: {places: [catalog, cart, payments]}
    bad-release: {places: [web, catalog, cart, payments]}
    wrong-readiness-path: {places: [catalog, cart, payments]}
    early-liveness-probe: {places: [catalog, cart, payments]}
    hung-process: {places: [catalog, cart, payments], touches: [eviction]}
    out-of-memory: {places: [catalog, cart, payments]}
    cpu-throttled: {places: [catalog, cart, payments]}
    request-too-high: {places: [catalog, cart, payments]}
    loopback-address: {places: [catalog, cart, payments]}
    read-only-filesystem: {places: [catalog, cart, payments]}
    missing-config-key: {places: [catalog, cart, payments]}
    wrong-upstream-name: {places: [catalog, cart, payments], touches: [web]}
    newline-in-secret: {places: [payments]}
    half-rotated-token: {places: [web, payments], touches: [web, payments]}
    wrong-dns-policy: {places: [web], touches: [dns]}
    renamed-service-port: {places: [web]}
    exact-ingress-path: {places: [ingress]}
    policy-blocks-caller: {places: [catalog, cart, payments]}
    policy-blocks-dns: {places: [web], touches: [dns]}
    quota-exceeded: {places: [catalog, cart, payments], touches: [eviction, new-pods]}
  cluster:
    dns-scaled-to-zero: {places: [dns]}
    wrong-dns-zone: {places: [dns]}
    kube-proxy-down: {places: [catalog, cart, payments], touches: [new-pods]}
    overlay-blocked: {places: [worker-1, worker-2], touches: [ingress]}
    kubelet-stopped: {places: [catalog, payments], touches: [eviction, ingress]}
    node-left-cordoned: {places: [catalog, payments], touches: [eviction, ingress]}
    untolerated-taint: {places: [catalog, payments], touches: [new-pods]}
    scheduler-missing: {places: [catalog, cart, payments], touches: [new-pods]}
