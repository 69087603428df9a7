/** The charts of add-ons. Each is the add-on's manifest, with a few fields turned into values. */
import { fabricDefinitions } from '../../addons/gateway/definitions.ts';
import { controllerObjects } from '../../addons/gateway/manifest.ts';
import { proxyRepository } from '../../addons/gateway/provisioner.ts';
import { fabricVersions } from '../../addons/gateway/releases.ts';
import { controllerManifest } from '../../addons/ingress-nginx/manifest.ts';
import { metricsServerManifest } from '../../addons/metrics-server/manifest.ts';
import { fullnameTemplate, nameValues } from './application-parts.ts';
import { type ChartSource, sameVersions, valuesHeader } from './chart-source.ts';

const releaseNamespace = 'namespace: {{ .Release.Namespace }}';

const nodePort = (name: string): string => `    targetPort: ${name}
    {{- with .Values.controller.service.nodePorts.${name} }}
    nodePort: {{ . }}
    {{- end }}
`;

export const ingressNginxChart = (): ChartSource => ({
  name: 'ingress-nginx',
  description: 'an Ingress controller',
  keywords: ['ingress', 'nginx'],
  versions: [
    ['4.14.1', '1.14.1'],
    ['4.13.5', '1.13.5'],
    ['4.12.8', '1.12.8'],
  ],
  files: (appVersion) => ({
    'values.yaml': `${valuesHeader}
controller:
  replicaCount: 1
  # Listens on the ports 80 and 443 of the Pod's node.
  hostNetwork: false
  # Settings for NGINX, in the controller's ConfigMap.
  config: {}
  ingressClassResource:
    # Serves Ingresses that name no class.
    default: false
  service:
    type: LoadBalancer
    nodePorts:
      http: ""
      https: ""
`,
    'templates/NOTES.txt': `The controller serves Ingresses with "ingressClassName: nginx". To see its ports, run:

  kubectl get service -n {{ .Release.Namespace }} ingress-nginx-controller
`,
    'templates/controller.yaml': controllerManifest(`v${appVersion}`)
      .replace(/^[^]*?---\n/, '')
      .replaceAll('namespace: ingress-nginx', releaseNamespace)
      .replace(
        'data: null',
        'data:\n  {{- range $key, $value := .Values.controller.config }}\n  {{ $key }}: {{ quote $value }}\n  {{- end }}',
      )
      .replace('  externalTrafficPolicy: Local\n', '')
      .replace('    targetPort: http\n', nodePort('http'))
      .replace('    targetPort: https\n', nodePort('https'))
      .replace('type: LoadBalancer', 'type: {{ .Values.controller.service.type }}')
      .replace('  minReadySeconds:', '  replicas: {{ .Values.controller.replicaCount }}\n$&')
      .replace('      dnsPolicy:', '      hostNetwork: {{ .Values.controller.hostNetwork }}\n$&')
      .replace(
        'kind: IngressClass\nmetadata:\n',
        '$&  annotations:\n    ingressclass.kubernetes.io/is-default-class: {{ quote .Values.controller.ingressClassResource.default }}\n',
      ),
  }),
});

export const metricsServerChart = (): ChartSource => ({
  name: 'metrics-server',
  description: 'metrics for kubectl top',
  keywords: ['metrics', 'autoscaling'],
  versions: [
    ['3.12.2', '0.7.2'],
    ['3.12.1', '0.7.2'],
  ],
  files: () => ({
    'values.yaml': `${valuesHeader}\nreplicas: 1\n# Additional flags, such as --kubelet-insecure-tls.\nargs: []\n`,
    // The RoleBinding stays in kube-system, where its Role is.
    'templates/metrics-server.yaml': metricsServerManifest
      .replace(/(name: metrics-server\n +)namespace: kube-system/g, `$1${releaseNamespace}`)
      .replace('  strategy:\n', '  replicas: {{ .Values.replicas }}\n$&')
      .replace(
        '        image:',
        '        {{- range .Values.args }}\n        - {{ quote . }}\n        {{- end }}\n$&',
      ),
  }),
});

export const gatewayFabricChart = (): ChartSource => ({
  name: 'nginx-gateway-fabric',
  description: 'a controller for Gateway API',
  keywords: ['gateway', 'nginx'],
  versions: sameVersions(fabricVersions.toReversed()),
  files: (version) => ({
    'values.yaml': `${valuesHeader}
nginxGateway:
  gatewayClassName: nginx

# The proxy that each Gateway gets.
nginx:
  replicas: 1
  image:
    repository: ${proxyRepository}
    tag: ${version}
    pullPolicy: IfNotPresent
  service:
    type: LoadBalancer
    externalTrafficPolicy: Local
    # Each has a port and a listenerPort.
    nodePorts: []
  # Other fields of the NginxProxy.
  config: {}
${nameValues}
`,
    'crds/definitions.yaml': fabricDefinitions(version),
    'templates/_helpers.tpl': fullnameTemplate('nginx-gateway'),
    'templates/controller.yaml': controllerObjects(version, {
      name: '{{ include "nginx-gateway.fullname" . }}',
      namespace: '{{ .Release.Namespace }}',
      instance: '{{ .Release.Name }}',
      application: '{{ .Values.nameOverride | default .Chart.Name }}',
      className: '{{ .Values.nginxGateway.gatewayClassName }}',
      proxySpec: `
  {{- with .Values.nginx.config }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  kubernetes:
    deployment:
      container:
        image:
          {{- toYaml .Values.nginx.image | nindent 10 }}
      replicas: {{ .Values.nginx.replicas }}
    service:
      {{- toYaml .Values.nginx.service | nindent 6 }}`,
    }),
  }),
});
