import type { OptionSpec } from '../flags/getopt.ts';

/** nano's options. The program checks them, and the page applies them. */
export const nanoOptions: OptionSpec = {
  simulated:
    'E,tabstospaces I,ignorercfiles T,tabsize= c,constantshow i,autoindent l,linenumbers v,view',
  noEffect: 'm,mouse w,nowrap',
  unknown: (written) => `nano: ${written} is not simulated in Kubarium`,
};
