/**
 * The chart that `helm create` writes. `<CHARTNAME>` stands for its name.
 *
 * Simplified (Helm): `helm create` writes the same files, values and named templates as Helm, and they
 * render the same objects. The templates are written differently, so a guide's line numbers do not match.
 */
import { hasCorrection } from '../../../lib/corrections.ts';
import { scaffoldTemplates } from './scaffold-templates.ts';

const files: Readonly<Record<string, string>> = {
  'Chart.yaml': `apiVersion: v2
name: <CHARTNAME>
description: A Helm chart for Kubernetes

# An application chart can be installed. A library chart only has named templates for other charts.
type: application

# The version of this chart. Increase it whenever you change the chart.
version: 0.1.0

# The version of the application. It is the image's tag unless image.tag is set.
appVersion: "1.16.0"
`,
  'values.yaml': `# The default values of <CHARTNAME>. Templates read them as .Values.
# Override them with --set KEY=VALUE or -f FILE.

# The number of Pods. It has no effect if autoscaling is enabled.
replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # If the tag is empty, the appVersion of Chart.yaml is used.
  tag: ""

# Secrets for pulling from a private registry, such as [{name: my-registry}].
imagePullSecrets: []

# Objects are named RELEASE-CHART. These replace CHART, or the whole name.
nameOverride: ""
fullnameOverride: ""

serviceAccount:
  # Whether the chart creates a ServiceAccount for its Pods.
  create: true
  # Whether the Pods get a token for the Kubernetes API.
  automount: true
  annotations: {}
  # If the name is empty, it is the name of the other objects.
  name: ""

podAnnotations: {}
podLabels: {}

# Security settings for the Pod, such as {fsGroup: 2000}.
podSecurityContext: {}
# Security settings for the container, such as {allowPrivilegeEscalation: false}.
securityContext: {}

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  # The port of the Service. The application must listen on it too.
  port: 80

# An Ingress for the Service. It needs an ingress controller in the cluster.
ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  # For HTTPS: [{secretName: chart-example-tls, hosts: [chart-example.local]}]
  tls: []

# An HTTPRoute for the Service. It needs the Gateway API and a Gateway.
httpRoute:
  enabled: false
  annotations: {}
  parentRefs:
    - name: gateway
      sectionName: http
  hostnames:
    - chart-example.local
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /headers

# The container's requests and limits. To set them, remove the {} and the # signs below.
resources: {}
  # requests:
  #   cpu: 100m
  #   memory: 128Mi
  # limits:
  #   memory: 128Mi

livenessProbe:
  httpGet:
    path: /
    port: http
readinessProbe:
  httpGet:
    path: /
    port: http

# A HorizontalPodAutoscaler. It needs metrics-server, and requests in resources.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80
  # targetMemoryUtilizationPercentage: 80

# The Pod's volumes, and where the container mounts them.
volumes: []
volumeMounts: []

# These decide on which nodes the Pods may run.
nodeSelector: {}
tolerations: []
affinity: {}
`,
  '.helmignore': `# Files that are not part of the chart, one pattern on each line.
.git/
.gitignore
.idea/
.vscode/
.DS_Store
*.bak
*.swp
*.tmp
*~
`,
  ...scaffoldTemplates,
};

/** Edits a file so that it renders the objects that sessions up to 1.0.0 have. */
const withEarlierObjects = (text: string): string =>
  text
    .replace('toYaml $value', 'quote $value')
    .replace('value: /headers', 'value: /')
    .replace(/ *(protocol: TCP|weight: 1)\n/, '')
    .replace('pick $path', 'pick (merge $path (dict "pathType" "ImplementationSpecific"))')
    .replace(/(-test-connection\n).*\n/, '$1')
    .replace(/\[wget\]\n *args: \["/, '[wget, -qO-, "http://');

/** Returns the path and text of each file. @param revision that of the history. */
export const scaffoldFiles = (revision: number): (readonly [string, string])[] =>
  Object.entries(files).map(([path, text]) => [
    path,
    hasCorrection({ revision }, 'helmCreateObjects') ? text : withEarlierObjects(text),
  ]);
