/** The manifest of NGINX Gateway Fabric, with the names of upstream's deploy/default/deploy.yaml. */
import { optionalResources } from './definitions.ts';

export const controllerRepository = 'ghcr.io/nginx/nginx-gateway-fabric';

/** @param serviceType the type of each Gateway's Service. */
export function fabricManifest(version: string, serviceType: string): string {
  const name = 'nginx-gateway';
  const names = { name, namespace: name, instance: name, application: name, className: 'nginx' };
  const proxySpec = `
  kubernetes:
    deployment:
      container:
        image:
          pullPolicy: IfNotPresent
          repository: ${controllerRepository}/nginx
          tag: ${version}
      replicas: 1
    service:
      externalTrafficPolicy: Local
      type: ${serviceType}`;
  return `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${name}\n---\n${controllerObjects(version, { ...names, proxySpec })}`;
}

/** The parts in which the manifest and the Helm chart differ, as YAML or as templates. */
type Installation = Readonly<
  Record<'name' | 'namespace' | 'instance' | 'application' | 'className' | 'proxySpec', string>
>;

export function controllerObjects(version: string, installation: Installation): string {
  const { name, namespace, instance, application, className, proxySpec } = installation;
  const selector = `app.kubernetes.io/instance: ${instance}, app.kubernetes.io/name: ${application}`;
  const head = (apiVersion: string, kind: string, title = name) =>
    `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n` +
    `  labels: {${selector}, app.kubernetes.io/version: ${version}}\n  name: ${title}\n` +
    (/^Cluster|Class$/.test(kind) ? '' : `  namespace: ${namespace}\n`);
  const rule = (group: string, resources: string, verbs: string) =>
    `- apiGroups: ["${group}"]\n  resources: [${resources}]\n  verbs: [${verbs}]\n`;
  const manage = 'create, update, delete, list, get, watch';
  const field = (variable: string, path: string) =>
    `- name: ${variable}\n          valueFrom: {fieldRef: {fieldPath: "metadata.${path}"}}`;
  const rbac = 'rbac.authorization.k8s.io';
  return [
    head('v1', 'ServiceAccount'),
    `${head(`${rbac}/v1`, 'ClusterRole')}rules:\n${[
      rule('', 'secrets, configmaps, serviceaccounts, services', manage),
      rule('apps', 'deployments, daemonsets', manage),
      rule('', 'namespaces, pods', 'get, list, watch'),
      rule('', 'events', 'create, patch'),
      rule('discovery.k8s.io', 'endpointslices', 'list, watch'),
      rule('authentication.k8s.io', 'tokenreviews', 'create'),
      rule(
        'gateway.networking.k8s.io',
        'gatewayclasses, gateways, httproutes, referencegrants, grpcroutes',
        'list, watch',
      ),
      rule(
        'gateway.networking.k8s.io',
        'httproutes/status, gateways/status, gatewayclasses/status, grpcroutes/status',
        'update',
      ),
      rule(
        'gateway.nginx.org',
        'nginxgateways, nginxproxies, clientsettingspolicies, observabilitypolicies, upstreamsettingspolicies',
        'list, watch',
      ),
      rule('apiextensions.k8s.io', 'customresourcedefinitions', 'list, watch'),
      ...optionalResources(version).map(({ group, plural }) => rule(group, plural, 'list, watch')),
    ].join('')}`,
    `${head(`${rbac}/v1`, 'ClusterRoleBinding')}roleRef: {apiGroup: ${rbac}, kind: ClusterRole, name: ${name}}
subjects:
- {kind: ServiceAccount, name: ${name}, namespace: ${namespace}}
`,
    `${head('v1', 'Service')}spec:
  ports:
  - {name: agent-grpc, port: 443, targetPort: 8443}
  selector: {${selector}}
`,
    `${head('apps/v1', 'Deployment')}spec:
  replicas: 1
  selector:
    matchLabels: {${selector}}
  template:
    metadata:
      labels: {${selector}}
    spec:
      containers:
      - name: nginx-gateway
        image: ${controllerRepository}:${version}
        args:
        - controller
        - --gateway-ctlr-name=gateway.nginx.org/nginx-gateway-controller
        - --gatewayclass=${className}
        - --config=${instance}-config
        - --service=${name}
        - --health-port=8081
        env:
        ${field('POD_NAMESPACE', 'namespace')}
        ${field('INSTANCE_NAME', "labels['app.kubernetes.io/instance']")}
        ports:
        - {name: agent-grpc, containerPort: 8443}
        - {name: health, containerPort: 8081}
        readinessProbe:
          httpGet: {path: /readyz, port: health}
          initialDelaySeconds: 3
          periodSeconds: 1
        securityContext:
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          readOnlyRootFilesystem: true
          runAsGroup: 1001
          runAsNonRoot: true
          runAsUser: 101
          seccompProfile: {type: RuntimeDefault}
      serviceAccountName: ${name}
`,
    `${head('gateway.networking.k8s.io/v1', 'GatewayClass', className)}spec:
  controllerName: gateway.nginx.org/nginx-gateway-controller
  parametersRef:
    group: gateway.nginx.org
    kind: NginxProxy
    name: ${instance}-proxy-config
    namespace: ${namespace}
`,
    `${head('gateway.nginx.org/v1alpha1', 'NginxGateway', `${instance}-config`)}spec:\n  logging: {level: info}\n`,
    `${head('gateway.nginx.org/v1alpha2', 'NginxProxy', `${instance}-proxy-config`)}spec:${proxySpec}
`,
  ].join('---\n');
}
