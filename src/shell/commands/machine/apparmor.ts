/** `apparmor_parser` loads profiles into the kernel, and `aa-status` lists them. */
import type { Program } from '../../../host/index.ts';
import {
  loadedProfiles,
  modeOf,
  profilesIn,
  setProfile,
} from '../../../host/kernel-facts/apparmor.ts';
import { hasIgnoredRules, syntaxErrorIn } from '../../../host/kernel-facts/apparmor-rules.ts';
import { command, failWith, readOperand } from '../../command.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';
import { hasCorrection } from '../../../lib/corrections.ts';

const options = {
  simulated: 'r,replace R,remove',
  noEffect: 'a,add K,skip-cache q,quiet T,skip-read-cache W,write-cache',
};

const parser = command('apparmor_parser', options, function* (process, { operands, has }) {
  const { files } = process;
  if (!claimRoot(process))
    return failWith(process, 'Sorry. You need root privileges to run this program.');
  for (const path of operands.length === 0 ? ['-'] : operands) {
    const file = yield* readOperand(process, path);
    if (file === undefined) return 1;
    const error = syntaxErrorIn(file);
    if (error !== undefined && hasCorrection(process.machine, 'appArmorPaths')) {
      const place = path === '-' ? '' : ` for ${path} in profile ${path}`;
      process.printError(`AppArmor parser error${place} ${error}\n`);
      return 1;
    }
    const profiles = profilesIn(file);
    if (profiles.size === 0)
      return failWith(process, 'Kubarium simulates only profiles of the form `profile NAME { … }`');
    for (const [name, text] of profiles) {
      if (!has('r') && !has('R') && loadedProfiles(files).includes(name))
        return failWith(process, `Unable to add "${name}".  Profile already exists`);
      if (!has('R') && hasIgnoredRules(text)) showNote(process, 'appArmorRules', { name });
      setProfile(files, name, has('R') ? undefined : text);
    }
  }
  return 0;
});

const status = (name: string): Program =>
  command(name, { simulated: '' }, function* (process) {
    const names = loadedProfiles(process.files);
    process.print(`apparmor module is loaded.\n${names.length} profiles are loaded.\n`);
    for (const mode of ['enforce', 'complain']) {
      const some = names.filter((one) => modeOf(process.files, one) === mode);
      process.print(`${some.length} profiles are in ${mode} mode.\n`);
      for (const one of some) process.print(`   ${one}\n`);
    }
    return 0;
  });

export const appArmorCommands = [parser, status('aa-status'), status('apparmor_status')];
