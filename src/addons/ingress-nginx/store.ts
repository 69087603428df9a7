/**
 * Keeps the controller's own Ingresses with their parsed annotations, and its ConfigMap. Upstream:
 * internal/ingress/controller/store/store.go.
 */
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { Ingress } from '../../api/types.gen.ts';
import type { Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { type EventRecorder, type InformerFactory, klog } from '../../k8s/client/index.ts';
import { goQuote } from '../../lib/go/text.ts';
import {
  type GivenSetting,
  type SettingsDeclaration,
  describeNotSimulated,
} from '../../lib/settings.ts';
import { type ParsedIngress, annotationsOf, authSecretKey, parseIngress } from './annotations.ts';
import { type ControllerConfig, type Warn, listOf, readControllerConfig } from './config-map.ts';
import { isAtLeast } from './releases.ts';
import { compareAge } from './routes.ts';
import {
  accessWarning,
  annotationPrefix,
  ingressAnnotations,
  ingressConfigMap,
} from './settings.ts';

/** The parts of a running controller that its modules share. */
export interface ControllerParts {
  readonly process: Process;
  /** Such as `v1.14.1`. */
  readonly version: string;
  readonly flags: ReadonlyMap<string, string>;
  readonly informers: InformerFactory;
  readonly recorder: EventRecorder;
  readonly warn: Warn;
}

export class IngressStore {
  config: ControllerConfig;
  private readonly parts: ControllerParts;
  private configVersion: string | undefined;
  /** By key: the last valid version of each Ingress, and the inputs of the last attempt to parse it. */
  private readonly entries = new Map<string, { inputs: string; parsed?: ParsedIngress }>();

  constructor(parts: ControllerParts) {
    this.parts = parts;
    this.config = readControllerConfig({}, parts.version, parts.warn);
  }

  /** Returns the reason why an Ingress is not this controller's, or undefined if it is. */
  classProblem({ metadata, spec: { ingressClassName: name } }: Ingress): string | undefined {
    const { flags, informers } = this.parts;
    const ownName = flags.get('ingress-class') ?? 'nginx';
    if ((flags.get('watch-namespace') || metadata.namespace) !== metadata.namespace)
      return 'ingress is in a namespace that is not watched';
    if (name !== undefined) {
      const controller = informers.of('IngressClass').store.get(name)?.spec?.controller;
      const isNamed = flags.get('ingress-class-by-name') === 'true' && name === ownName;
      const isOwn = controller === (flags.get('controller-class') ?? 'k8s.io/ingress-nginx');
      return isOwn || (isNamed && controller !== undefined)
        ? undefined
        : `no object matching key "${name}" in local store`;
    }
    const annotated = metadata.annotations?.['kubernetes.io/ingress.class'];
    if (annotated === undefined)
      return flags.get('watch-ingress-without-class') === 'true'
        ? undefined
        : 'ingress does not contain a valid IngressClass';
    return annotated === ownName
      ? undefined
      : 'ingress class annotation is not equal to the expected by Ingress Controller';
  }

  /** Parses an Ingress with the current ConfigMap. Returns an error message if it is rejected. */
  parse(ingress: Ingress): ParsedIngress | string {
    const { flags, informers, version, warn } = this.parts;
    const { config } = this;
    for (const [name, value] of annotationsOf(ingress)) {
      const word = listOf(config['annotation-value-word-blocklist']).find((one) =>
        value.includes(one),
      );
      if (word !== undefined)
        return `${annotationPrefix}${name} annotation contains invalid word ${word}`;
    }
    const validation = flags.get('enable-annotation-validation');
    const validates =
      validation === undefined ? isAtLeast(version, '1.12.0') : validation === 'true';
    const secret = (key: string) => informers.of('Secret').store.get(key);
    return parseIngress(ingress, { config, validates, secret, warn });
  }

  /** Applies all changes since the last call. Returns the valid Ingresses, the oldest first. */
  refresh(): ParsedIngress[] {
    this.refreshConfig();
    const { store } = this.parts.informers.of('Ingress');
    for (const key of this.entries.keys()) if (store.get(key) === undefined) this.forget(key);
    return store
      .list()
      .toSorted(compareAge)
      .flatMap((ingress) => this.refreshIngress(ingress) ?? []);
  }

  private refreshConfig(): void {
    const { process, flags, informers, version, warn } = this.parts;
    const configMap = informers.of('ConfigMap').store.get(flags.get('configmap') ?? '');
    if (configMap?.metadata.resourceVersion === this.configVersion) return;
    this.configVersion = configMap?.metadata.resourceVersion;
    const data = configMap?.data ?? {};
    this.config = readControllerConfig(data, version, warn);
    if (configMap !== undefined) this.report(configMap, ingressConfigMap, Object.entries(data));
    else reportNotSimulated(process, ingressConfigMap, [], `ConfigMap ${flags.get('configmap')}`);
  }

  private refreshIngress(ingress: Ingress): ParsedIngress | undefined {
    const { process, informers, recorder } = this.parts;
    const key = keyOf(ingress);
    const { uid, generation, annotations } = ingress.metadata;
    const problem = this.classProblem(ingress);
    const secret = informers.of('Secret').store.get(authSecretKey(ingress))
      ?.metadata.resourceVersion;
    const inputs =
      problem ?? JSON.stringify([uid, generation, annotations, secret, this.configVersion]);
    const known = this.entries.get(key);
    if (known?.inputs === inputs) return known.parsed;
    if (problem !== undefined) {
      this.forget(key);
      this.entries.set(key, { inputs });
      const message = `"Ignoring ingress because of error while validating ingress class" ingress="${key}" error=${goQuote(problem)}`;
      klog(process, 'I', 'store.go:439', message);
      return undefined;
    }
    const parsed = this.parse(ingress);
    if (typeof parsed === 'string') {
      // The previous version stays in effect.
      klog(process, 'E', 'store.go:951', parsed);
      this.entries.set(key, { ...known, inputs });
      return known?.parsed;
    }
    this.entries.set(key, { inputs, parsed });
    this.report(ingress, ingressAnnotations, this.effectiveAnnotations(parsed));
    if (parsed.denied !== undefined) {
      const { group, reason } = parsed.denied;
      const fields = `err=${goQuote(reason)} name="${group}" ingress="${key}"`;
      klog(process, 'E', 'annotations.go:216', `"error reading Ingress annotation" ${fields}`);
      const message = `Error parsing annotations: ${reason}`;
      recorder.record(ingress, { type: 'Warning', reason: 'AnnotationParsingFailed', message });
    }
    return parsed;
  }

  /** Returns the annotations that the real controller would apply. */
  effectiveAnnotations({ ingress, settings }: ParsedIngress): GivenSetting[] {
    const allowsSnippets = this.config['allow-snippet-annotations'] === 'true';
    return annotationsOf(ingress).flatMap(([name]): GivenSetting[] => {
      const value = settings[name];
      return value === undefined || (name.endsWith('-snippet') && !allowsSnippets)
        ? []
        : [[name, value]];
    });
  }

  private forget(key: string): void {
    this.entries.delete(key);
    reportNotSimulated(this.parts.process, ingressAnnotations, [], `Ingress ${key}`);
  }

  /** Reports an object's settings that are not simulated, in the log and as Events. */
  private report(about: ApiObject, declaration: SettingsDeclaration, given: GivenSetting[]): void {
    const { process, recorder } = this.parts;
    const subject = `${about.kind} ${keyOf(about)}`;
    const added = reportNotSimulated(process, declaration, given, subject);
    for (const { note, warning } of notesOf(declaration, given)) {
      if (!added.includes(note)) continue;
      if (warning !== '') process.printError(`Kubarium:${warning} (${subject})\n`);
      recorder.record(about, { type: 'Warning', reason: 'NotSimulated', message: note + warning });
    }
  }
}

/** Returns the note for each setting that is not simulated, and a warning if it controls access. */
export const notesOf = (declaration: SettingsDeclaration, given: readonly GivenSetting[]) =>
  given.flatMap((setting) =>
    describeNotSimulated(declaration, [setting]).map(({ message }) => ({
      note: message,
      warning: accessWarning(setting[0]),
    })),
  );
