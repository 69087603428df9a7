/** Every ordinary command of the console and of images; kubectl and the network's are their own. */
import type { Program } from '../../host/index.ts';
import { withErrorReporting } from '../command.ts';
import { bc } from './bc.ts';
import { dd } from './dd.ts';
import { df } from './df.ts';
import { diff } from './diff.ts';
import { digests } from './digests.ts';
import { dumps } from './dumps.ts';
import { editors } from './editor.ts';
import { files } from './files.ts';
import { gzips } from './gzip.ts';
import { jq } from './jq/index.ts';
import { looking } from './looking.ts';
import { openssl } from './openssl.ts';
import { aptPrograms } from './packages/apt.ts';
import { processes } from './processes.ts';
import { running } from './running.ts';
import { roots } from './roots.ts';
import { sizes } from './sizes.ts';
import { small } from './small.ts';
import { system } from './system.ts';
import { tar } from './tar.ts';
import { terminal } from './terminal.ts';
import { text } from './text.ts';
import { top } from './top.ts';

export const commands: readonly Program[] = [
  ...text,
  ...files,
  ...processes,
  ...system,
  ...running,
  ...editors,
  ...gzips,
  tar,
  top,
  jq,
  dd,
  df,
  diff,
  openssl,
  bc,
  ...digests,
  ...dumps,
  ...sizes,
  ...looking,
  ...small,
  ...roots,
  ...terminal,
  ...aptPrograms,
].map(withErrorReporting);
