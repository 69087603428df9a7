# Small manifests, by the rule that they test. A manifest without metadata is named "a".
a Pod's defaults and admission:
  apiVersion: v1
  kind: Pod
  spec: &pod {containers: [{name: a, image: a}]}
pull policies, ports, probes and hooks:
  apiVersion: v1
  kind: Pod
  spec:
    initContainers: [{name: i, image: 'a:latest'}, {name: s, image: 'a:1', restartPolicy: Always}]
    containers:
      - name: a
        image: 'host:5000/a'
        ports: [{containerPort: 80}]
        env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: B, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}]
        livenessProbe: {httpGet: {port: 80}}
        readinessProbe: {grpc: {port: 81}}
        startupProbe: {exec: {command: [a]}}
        lifecycle: {preStop: {httpGet: {port: 80}}}
limits become requests, in canonical form:
  {apiVersion: v1, kind: Pod, spec: {containers: [{name: a, image: a, resources: {limits: {cpu: 0.5, memory: 1024Mi}}}]}}
requests make a Pod Burstable:
  {apiVersion: v1, kind: Pod, spec: {containers: [{name: a, image: a, resources: {requests: {cpu: 2000m}}}]}}
host ports, priority and own tolerations:
  apiVersion: v1
  kind: Pod
  spec:
    hostNetwork: true
    automountServiceAccountToken: false
    priorityClassName: system-node-critical
    tolerations: [{operator: Exists}]
    containers: [{name: a, image: a, ports: [{containerPort: 53, protocol: UDP}]}]
a scheduling gate: {apiVersion: v1, kind: Pod, spec: {<<: *pod, schedulingGates: [{name: a}]}}
volumes:
  apiVersion: v1
  kind: Pod
  spec:
    <<: *pod
    volumes:
      - {name: a}
      - {name: b, configMap: {name: a}}
      - {name: c, secret: {secretName: a}}
      - {name: d, hostPath: {path: /a}}
      - {name: e, downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.labels}}]}}
      - {name: f, projected: {sources: [{serviceAccountToken: {path: a}}]}}
      - {name: g, iscsi: {targetPortal: a, iqn: 'iqn.2026-01.com.example:a', lun: 0}}
      - {name: h, rbd: {monitors: [a], image: a}}
      - {name: i, azureDisk: {diskName: a, diskURI: 'https://example.com/a'}}
a Deployment:
  apiVersion: apps/v1
  kind: Deployment
  spec: &workload
    selector: {matchLabels: {app: a}}
    template: &template {metadata: {labels: {app: a}}, spec: *pod}
the Recreate strategy: {apiVersion: apps/v1, kind: Deployment, spec: {<<: *workload, strategy: {type: Recreate}}}
a ReplicaSet: {apiVersion: apps/v1, kind: ReplicaSet, spec: *workload}
a DaemonSet: {apiVersion: apps/v1, kind: DaemonSet, spec: *workload}
a ReplicationController takes its template's labels: {apiVersion: v1, kind: ReplicationController, spec: {template: *template}}
a claim:
  apiVersion: v1
  kind: PersistentVolumeClaim
  spec: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
a StatefulSet:
  {apiVersion: apps/v1, kind: StatefulSet, spec: {<<: *workload, serviceName: a, volumeClaimTemplates: [{metadata: {name: a}, spec: *claim}]}}
a Job:
  apiVersion: batch/v1
  kind: Job
  spec: &job {template: {spec: {<<: *pod, restartPolicy: Never}}}
an indexed Job: {apiVersion: batch/v1, kind: Job, spec: {<<: *job, completions: 2, completionMode: Indexed, backoffLimitPerIndex: 1}}
a CronJob: {apiVersion: batch/v1, kind: CronJob, spec: {schedule: '@daily', jobTemplate: {spec: *job}}}
a Service: {apiVersion: v1, kind: Service, spec: &service {selector: {app: a}, ports: [{port: 80}]}}
a headless Service without a selector: {apiVersion: v1, kind: Service, spec: {clusterIP: None}}
a NodePort with affinity: {apiVersion: v1, kind: Service, spec: {<<: *service, type: NodePort, sessionAffinity: ClientIP}}
a LoadBalancer: {apiVersion: v1, kind: Service, spec: {<<: *service, type: LoadBalancer}}
an ExternalName: {apiVersion: v1, kind: Service, spec: {type: ExternalName, externalName: example.com}}
Endpoints: {apiVersion: v1, kind: Endpoints, subsets: [{addresses: [{ip: 10.1.1.1}], ports: [{port: 80}]}]}
an Ingress: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {defaultBackend: {service: {name: a, port: {number: 80}}}}}
an IngressClass: {apiVersion: networking.k8s.io/v1, kind: IngressClass, spec: {controller: example.com/a, parameters: {kind: A, name: a}}}
a NetworkPolicy's types: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, spec: {egress: [{ports: [{port: 53}]}]}}
a Secret's stringData: {apiVersion: v1, kind: Secret, stringData: {a: b}}
a ConfigMap: {apiVersion: v1, kind: ConfigMap, data: {a: b}}
a Namespace: {apiVersion: v1, kind: Namespace}
a ServiceAccount: {apiVersion: v1, kind: ServiceAccount}
a PersistentVolume:
  {apiVersion: v1, kind: PersistentVolume, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /a}}}
a StorageClass: {apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: example.com/a}
a LimitRange's defaults: {apiVersion: v1, kind: LimitRange, spec: {limits: [{type: Container, max: {cpu: 1}, min: {memory: 1Mi}}]}}
a ResourceQuota: {apiVersion: v1, kind: ResourceQuota, spec: {hard: {pods: 1000}}}
an autoscaler:
  {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}
a disruption budget: {apiVersion: policy/v1, kind: PodDisruptionBudget, spec: {minAvailable: 1}}
a Role: {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]}
a binding's groups:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  roleRef: {kind: ClusterRole, name: view}
  subjects: [{kind: User, name: a}, {kind: ServiceAccount, name: a, namespace: a}]
unknown fields: {apiVersion: v1, kind: Pod, spec: {<<: *pod, colour: red, volumes: [{name: a, emptyDir: {size: 1}}]}}
a string for a number: {apiVersion: v1, kind: Pod, spec: {<<: *pod, priority: high}}
a protocol in lower case:
  {apiVersion: v1, kind: Pod, spec: {containers: [{name: a, image: a, ports: [{containerPort: 1, protocol: udp}]}]}}
an invalid name and label: {apiVersion: v1, kind: ConfigMap, metadata: {name: $A, labels: {a: $A}}}
a missing selector: {apiVersion: v1, kind: ReplicationController, spec: {template: {spec: *pod}}}
a missing ServiceAccount: {apiVersion: v1, kind: Pod, spec: {<<: *pod, serviceAccountName: b}}
IPv6 in an IPv4 cluster: {apiVersion: v1, kind: Service, spec: {<<: *service, ipFamilies: [IPv6]}}
dual stack in an IPv4 cluster: {apiVersion: v1, kind: Service, spec: {<<: *service, ipFamilyPolicy: RequireDualStack}}
a name that is taken: {apiVersion: v1, kind: Namespace, metadata: {name: default}}
