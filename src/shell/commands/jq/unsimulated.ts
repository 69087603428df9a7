/** The parts of jq that are not simulated. */
import type { LanguageSubset } from '../../../lib/language-subset.ts';

/** The functions of jq 1.6 to 1.8 that are not simulated, as `name/arity`. */
export const unsimulatedBuiltins: readonly string[] = `
  INDEX/2 JOIN/2 JOIN/3 JOIN/4 acos/0 acosh/0 asin/0 asinh/0 atan/0 atan2/2 atanh/0 bsearch/1
  builtins/0 cbrt/0 combinations/0 combinations/1 copysign/2 cos/0 cosh/0 drem/2 erf/0 erfc/0
  exp/0 exp10/0 exp2/0 expm1/0 fdim/2 fma/3 fmax/2 fmin/2 fmod/2 format/1 frexp/0 fromstream/1
  gamma/0 get_jq_origin/0 get_prog_origin/0 get_search_list/0 gmtime/0 halt/0 halt_error/1 hypot/2
  input_filename/0 input_line_number/0 isfinite/0 isnormal/0 j0/0 j1/0 jn/2 ldexp/2 lgamma/0
  lgamma_r/0 localtime/0 log/0 log10/0 log1p/0 log2/0 logb/0 mktime/0 modf/0 modulemeta/0 nan/0
  nearbyint/0 nextafter/2 nexttoward/2 normals/0 pow10/0 recurse_down/0 remainder/2 rint/0
  scalars_or_empty/0 scalb/2 scalbln/2 significand/0 sin/0 sinh/0 stderr/0 strflocaltime/1
  strptime/1 tan/0 tanh/0 tgamma/0 tostream/0 trunc/0 truncate_stream/1 y0/0 y1/0 yn/2
  abs/0 add/1 debug/1 have_decnum/0 have_literal_numbers/0 ltrim/0 pick/1 rtrim/0 skip/2 toarray/0
  toboolean/0 trim/0 trimstr/1`
  .trim()
  .split(/\s+/);

export const jqSyntax: LanguageSubset = {
  language: 'jq',
  literals: /"(?:\\.|[^"\\])*"|#.*/g,
  lacking: /(?<![.$\w])(?:label|import|include)\s+[$§]|\?\/\/|\$__\w+|@(?:base32d?|urid)\b/,
};
