# A patch for the Deployment shop.
spec:
  template:
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app: shop
          matchLabelKeys: [pod-template-hash]
          nodeTaintsPolicy: Honor
