// Turns one release's Go types into the format of src/api/schema.ts, by kube-openapi's rules.

const basicTypes = {
  string: 's',
  int32: 'i',
  int64: 'l',
  float64: 'd',
  bool: 'b',
  'types.UID': 's',
  'types.NodeName': 's',
};
const specialTypes = {
  '[]byte': 'y',
  'resource.Quantity': 'q',
  'intstr.IntOrString': 'x',
  'runtime.RawExtension': 'o',
  'meta.v1.Time': 't',
  'meta.v1.MicroTime': 'm',
  'meta.v1.FieldsV1': 'o',
  'apiextensions.v1.JSON': 'a',
  'apiextensions.v1.JSONSchemaPropsOrArray': 'a',
  'apiextensions.v1.JSONSchemaPropsOrBool': 'a',
  'apiextensions.v1.JSONSchemaPropsOrStringArray': 'a',
};

/** Types with a `kind` that the API server's OpenAPI document leaves out. */
const unlisted =
  /^(admission|apidiscovery|meta)\.|(List|Options)$|\.(ConversionReview|PodStatusResult|RangeAllocation|SerializedReference)$/;
const metaKinds = ['APIGroup', 'APIVersions', 'Status'].map((name) => `meta.v1.${name}`);

/** The defaults of list keys, which server-side apply needs. */
const defaults = { 'core.v1.ContainerPort protocol': 'TCP', 'core.v1.ServicePort protocol': 'TCP' };

/** The feature gates of fields whose marker is missing or wrong in some release. */
const correctedGates = {
  'apps.v1.DeploymentStatus terminatingReplicas': 'DeploymentReplicaSetTerminatingReplicas',
  'apps.v1.ReplicaSetStatus terminatingReplicas': 'DeploymentReplicaSetTerminatingReplicas',
  'apps.v1.RollingUpdateStatefulSetStrategy maxUnavailable': 'MaxUnavailableStatefulSet',
  'authentication.v1.TokenRequestSpec attestations': 'APIServerWebhookAuthenticationToken',
  'core.v1.ContainerStatus allocatedResources': 'InPlacePodVerticalScaling',
  'core.v1.Lifecycle stopSignal': 'ContainerStopSignals',
  'core.v1.VolumeProjection podCertificate': 'PodCertificateRequest',
};

export const sortKeys = (record) =>
  Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));

/** Returns the definitions of the stable kinds, and of the types that they refer to. */
export function structureOf(types) {
  const isKind = (name) =>
    metaKinds.includes(name) ||
    (/\.v\d\./.test(name) &&
      !unlisted.test(name) &&
      types.get(name).fields?.some(({ type }) => type === 'meta.v1.TypeMeta'));
  const names = new Set([...types.keys()].filter(isKind));
  names.add('meta.v1.DeleteOptions').add('meta.v1.ListMeta');

  function typeCode(goType) {
    const type = goType.replace(/^\*/, '');
    const code = basicTypes[type] ?? specialTypes[type];
    if (code !== undefined) return code;
    const [, map, item] = /^(map)?\[[\w.]*\](.*)/.exec(type) ?? [];
    if (item !== undefined) return (map ? '{' : '[') + typeCode(item);
    if (!types.has(type)) throw new Error(`unknown Go type ${type}`);
    if (types.get(type).fields === undefined) return typeCode(types.get(type).underlying);
    names.add(type);
    return `@${type}`;
  }

  const fieldsOf = (name) =>
    types
      .get(name)
      .fields.flatMap((field) => (field.key === '' ? fieldsOf(field.type) : [field]))
      .filter(({ key }) => key !== '-');

  function definitionOf(name) {
    const { pack, markers } = types.get(name);
    const group = metaKinds.includes(name) ? '' : pack.group;
    const definition = {};
    if (isKind(name)) definition['='] = `${group}/${pack.version}/${name.split('.')[2]}`;
    if (markers.structType?.[0] === 'atomic') definition['~'] = 1;
    for (const field of fieldsOf(name).sort((a, b) => (a.key < b.key ? -1 : 1))) {
      const code = typeCode(field.type);
      const preset = defaults[`${name} ${field.key}`];
      const gates = correctedGates[`${name} ${field.key}`] ?? field.markers.featureGate?.join(',');
      // The API server keeps the type of an object, and these two groups, as they were written.
      const isPlain =
        /^api(extensions|registration)\./.test(name) ||
        types.get('meta.v1.TypeMeta').fields.includes(field);
      definition[isRequired(field) ? `${field.key}*` : field.key] = [
        code,
        ...mergeOptions(field),
        ...(isPlain ? [] : goOptions(field, code, types)),
        preset && `d=${preset}`,
        gates && `f=${gates}`,
      ]
        .filter(Boolean)
        .join(';');
    }
    return definition;
  }

  const structure = {};
  for (const name of names) structure[name] = definitionOf(name);
  return sortKeys(structure);
}

const isRequired = ({ markers, options }) =>
  'required' in markers || !('optional' in markers || options.includes('omitempty'));

function mergeOptions({ markers, tags }) {
  const [type] = markers.listType ?? markers.mapType ?? markers.structType ?? [];
  return [
    type === 'map' ? `k=${markers.listMapKey.join(',')}` : { atomic: 'A', set: 'S' }[type],
    tags.patchStrategy && `p=${tags.patchStrategy}`,
    tags.patchMergeKey && `m=${tags.patchMergeKey}`,
  ];
}

/** Returns what OpenAPI v2 does not say: a field's presence, its Go type and its values. */
function goOptions(field, code, types) {
  const type = field.type.replace(/^\*/, '');
  const named = types.get(type);
  const isNamed = (/^[sild]$/.test(code) && type.includes('.')) || type.endsWith('ResourceList');
  const isEnum = named?.markers.enum ?? named?.markers['k8s:enum'];
  return [
    presenceOf(field, code),
    isNamed && `g=${type.split('.').slice(-2).join('.')}`,
    isEnum && `n=${named.values.filter(Boolean).sort().join('|')}`,
  ];
}

function presenceOf({ type, options }, code) {
  if (type.startsWith('*') || options.includes('omitzero')) return '';
  if (!/^[sildby[{]/.test(code)) return 's';
  if (!options.includes('omitempty')) return 'e';
  return /^[y[{]/.test(code) ? '' : 'z';
}
