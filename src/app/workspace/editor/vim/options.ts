/** vim's options, and the arguments of `:set`. */
import { NotSimulatedError, VimError } from './errors.ts';

const DEFAULTS = {
  autoindent: false,
  cursorline: false,
  expandtab: false,
  filetype: '',
  hlsearch: false,
  ignorecase: false,
  incsearch: false,
  list: false,
  number: false,
  paste: false,
  readonly: false,
  relativenumber: false,
  ruler: true,
  scrolloff: 0,
  shiftround: false,
  shiftwidth: 8,
  showcmd: true,
  showmode: true,
  smartcase: false,
  smartindent: false,
  smarttab: false,
  softtabstop: 0,
  tabstop: 8,
  timeoutlen: 1000,
  wrap: true,
  wrapscan: true,
};

export type OptionValues = typeof DEFAULTS;
type Name = keyof OptionValues;

const SHORT_NAMES = new Map<string, string>(
  Object.entries({
    ai: 'autoindent',
    cul: 'cursorline',
    et: 'expandtab',
    ft: 'filetype',
    hls: 'hlsearch',
    ic: 'ignorecase',
    is: 'incsearch',
    nu: 'number',
    ro: 'readonly',
    rnu: 'relativenumber',
    ru: 'ruler',
    so: 'scrolloff',
    sr: 'shiftround',
    sw: 'shiftwidth',
    sc: 'showcmd',
    smd: 'showmode',
    scs: 'smartcase',
    si: 'smartindent',
    sta: 'smarttab',
    sts: 'softtabstop',
    ts: 'tabstop',
    tm: 'timeoutlen',
    ws: 'wrapscan',
  }),
);

const PASTE_VALUES = {
  autoindent: false,
  expandtab: false,
  smartindent: false,
  smarttab: false,
  softtabstop: 0,
};

/** Settings that describe how this vim always works. */
const ALWAYS_SET =
  /^(no(compatible|cp|swapfile|backup|writebackup|errorbells|visualbell|modeline)|(backspace|bs)=(2|indent,eol,start)|(encoding|enc)=utf-?8|mouse=a|magic|(textwidth|tw)=0)$/;

const NOT_SIMULATED = new Set(
  `all autoread ar autowrite aw background bg backspace bs backup belloff binary bin bomb breakindent cindent cin
  clipboard cb cmdheight colorcolumn cc compatible cp completeopt confirm copyindent cursorcolumn cuc encoding enc
  endofline eol errorbells fileencoding fenc fileencodings fileformat ff fileformats ffs fixeol foldenable foldlevel
  foldlevelstart foldmethod fdm formatoptions fo gdefault hidden history indentexpr inde indentkeys indk iskeyword
  laststatus ls lazyredraw linebreak lbr listchars lcs magic modeline modifiable ma mouse numberwidth pastetoggle pt
  path showmatch sm signcolumn spell splitbelow splitright statusline swapfile syntax syn t_Co term termguicolors
  textwidth tw title ttimeoutlen ttyfast undofile undolevels virtualedit ve visualbell vb whichwrap wildmenu
  wildmode`.split(/\s+/),
);

const MAX_NUMBER = 9999;

export class Options {
  readonly values: OptionValues = { ...DEFAULTS };
  #beforePaste: Partial<OptionValues> = {};

  /** Applies one argument of `:set`. Returns the answer if it asks for a value. */
  set(argument: string): string | undefined {
    if (ALWAYS_SET.test(argument)) return undefined;
    const [, prefix, word = '', rest = ''] = /^(no|inv)?(\w*)(.*)$/.exec(argument) ?? [];
    if (NOT_SIMULATED.has(word)) throw new NotSimulatedError(`:set ${argument}`);
    const name = (SHORT_NAMES.get(word) ?? word) as Name;
    if (!Object.hasOwn(DEFAULTS, name)) throw new VimError(`E518: Unknown option: ${argument}`);
    const value = this.values[name];
    const isFlag = typeof value === 'boolean';
    const [, sign, text] = /^([+-]?)[=:](.*)$/.exec(rest) ?? [];
    if (rest === '?' || (rest === '' && !isFlag && !prefix)) return this.#format(name);
    if (rest === '&') this.#assign(name, DEFAULTS[name]);
    else if (isFlag && /^!?$/.test(rest))
      this.#assign(name, rest || prefix === 'inv' ? !value : !prefix);
    else if (isFlag || prefix || text === undefined)
      throw new VimError(`E474: Invalid argument: ${argument}`);
    else if (typeof value === 'string') this.#assign(name, text);
    else {
      if (!/^-?\d+$/.test(text)) throw new VimError(`E521: Number required after =: ${argument}`);
      const number = sign ? value + Number(`${sign}1`) * Number(text) : Number(text);
      if (name !== 'softtabstop' && number < (name === 'tabstop' ? 1 : 0))
        throw new VimError(`E487: Argument must be positive: ${argument}`);
      if (number > MAX_NUMBER) throw new VimError(`E474: Invalid argument: ${argument}`);
      this.#assign(name, number);
    }
    return undefined;
  }

  /** Lists the options that differ from their defaults. */
  listChanged(): string[] {
    const names = Object.keys(DEFAULTS) as Name[];
    return names
      .filter((name) => this.values[name] !== DEFAULTS[name])
      .map((name) => this.#format(name));
  }

  #format(name: Name): string {
    const value = this.values[name];
    return typeof value === 'boolean' ? `${value ? '' : 'no'}${name}` : `${name}=${value}`;
  }

  #assign(name: Name, value: boolean | number | string): void {
    const { values } = this;
    if (name === 'paste' && value !== values.paste) {
      if (value)
        this.#beforePaste = Object.fromEntries(
          Object.entries(values).filter(([key]) => key in PASTE_VALUES),
        );
      Object.assign(values, value ? PASTE_VALUES : this.#beforePaste);
    }
    Object.assign(values, { [name]: value });
  }
}
