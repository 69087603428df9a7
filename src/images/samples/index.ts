/** The sample applications of lessons and tutorials that need no program of their own. */
import type { Program } from '../../host/index.ts';
import type { ImageDefinition, TagDefinition } from '../define-image.ts';
import { definitionOf } from '../described/definition.ts';
import { sampleImages } from './tutorials.ts';

export { sampleImages };

/** The fields that a description cannot state. Layers and exposed ports are part of an image's ID. */
const extraFields: Readonly<Record<string, TagDefinition & Pick<Program, 'earlierOnSigterm'>>> = {
  'luksa/kubia': { layers: 10, ports: [] },
  'luksa/kubia-unhealthy': { layers: 10, ports: [] },
  'gcr.io/google-samples/hello-go-gke': { earlierOnSigterm: 'default' },
  'dgkanatsios/simpleapp': { layers: 6, earlierOnSigterm: 'default' },
};

const mapValues = <T>(map: Readonly<Record<string, T>>, change: (value: T) => T): typeof map =>
  Object.fromEntries(Object.entries(map).map(([key, value]) => [key, change(value)]));

export const sampleDefinitions = (bases: readonly ImageDefinition[]): readonly ImageDefinition[] =>
  sampleImages.map((description) => {
    const definition = definitionOf(description, bases);
    const { earlierOnSigterm, ...extra } = extraFields[description.image] ?? {};
    const adjust = (program: Program): Program =>
      earlierOnSigterm && program.onSigterm ? { ...program, earlierOnSigterm } : program;
    const tags = mapValues(definition.tags, (tag): TagDefinition => ({
      ...tag,
      ...extra,
      programs: mapValues(tag.programs ?? {}, adjust),
    }));
    return { ...definition, tags };
  });
