/** Tables, and `--output`. Follows cmd/kubeadm/app/util/output. */
import type { JsonObject } from '../../../lib/json.ts';
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import { goTemplate } from '../../kubectl/printers/go-template.ts';
import { jsonPath, jsonPathAsJson } from '../../kubectl/printers/json-path.ts';
import { TabWriter } from '../../../lib/go/tab-writer.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';

/** Formats tab-separated rows as kubeadm does. */
export function formatTable(rows: readonly string[]): string {
  const writer = new TabWriter({ minWidth: 10, padding: 3 });
  writer.write(rows.join('\n'));
  return writer.flush();
}

/** Whether `--output` asks for a machine-readable format. */
export const wantsObjects = (call: KubeadmCall): boolean =>
  (call.stringFlag('output') ?? 'text') !== 'text';

/** Prints objects of one kind in the format of `--output`. */
export function printObjects(call: KubeadmCall, kind: string, all: readonly object[]): void {
  const print = printerOf(call);
  const apiVersion = 'output.kubeadm.k8s.io/v1alpha3';
  const texts = all.map((fields) => print({ kind, apiVersion, ...fields }));
  call.process.print(texts.join(call.stringFlag('output') === 'yaml' ? '---\n' : ''));
}

function printerOf(call: KubeadmCall): (object: JsonObject) => string {
  const [format = '', argument = ''] = (call.stringFlag('output') ?? '').split(/=(.*)/s);
  const template = format.endsWith('file') ? call.open(argument) : argument;
  const isLenient = !call.isFlagOff('allow-missing-template-keys');
  switch (format.replace(/-?file$/, '')) {
    case 'json':
      return (object) => `${JSON.stringify(object, null, 4)}\n`;
    case 'yaml':
      return (object) => writeSortedYaml(object);
    case 'jsonpath':
      return jsonPath(template, isLenient);
    case 'jsonpath-as-json':
      return jsonPathAsJson(template, isLenient);
    case 'go-template':
    case 'template':
      return goTemplate(template, isLenient);
    default:
      throw new KubeadmError(
        `could not construct output printer: unable to match a printer suitable for the output format "${format}", ` +
          'allowed formats are: go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,template,templatefile,text,yaml',
      );
  }
}
