// Word lists that apply to every language: parts of names, and postal addresses.

/** Particles within names of any country, in lowercase. */
export const nameParticles: ReadonlySet<string> = new Set(
  "van von der den de del della di da dos das do du des la le el al af av zu zum zur ten ter te 't bin ibn ben y e op vom st st. san".split(
    ' ',
  ),
);

/** Suffixes that are part of a name. */
export const nameSuffixes: ReadonlySet<string> = new Set(
  'jr jr. sr sr. jun jun. sen sen. ii iii iv jnr jnr. snr snr. junior senior júnior d.y. d.ä. d.e. d.æ.'.split(' '),
);

/** Letters without a Unicode decomposition, and their ASCII spelling in names. */
export const plainLetters: ReadonlyMap<string, string> = new Map([
  ['ø', 'o'],
  ['æ', 'ae'],
  ['ß', 'ss'],
  ['đ', 'd'],
  ['ł', 'l'],
]);

/** Given names that are also function words in a supported language. */
export const ambiguousGivenNames: ReadonlySet<string> = new Set('Will May Can Dan Ben Per Hans Else Una'.split(' '));

/** Words of company names in any language, in lowercase and without full stops. */
export const companyWords: ReadonlySet<string> = new Set(
  'a/s aps i/s p/s ab hb as asa oy oyj ry gmbh ag kg ev ltd limited llc llp inc plc corp co company sarl sas sa bv nv sl lda ltda'.split(
    ' ',
  ),
);

/** Particles that stay inside a name although they are also common words. */
export const commonParticles: ReadonlySet<string> = new Set(['van', 'von', 'de', 'der', 'da', 'dos', "d'"]);

/** Postal addresses that show the currency of a "$". */
export const dollarAddresses: Readonly<Record<string, RegExp>> = {
  USD: /\p{L}{3},? (?:A[KLRZ]|C[AOT]|D[CE]|FL|GA|HI|I[ADLN]|K[SY]|LA|M[ADEINOST]|N[CDEHJMVY]|O[HKR]|PA|RI|S[CD]|T[NX]|UT|V[AT]|W[AIVY])\.?,? {1,2}\d{5}(?!\d)/gu,
  CAD: /\b[ABCEGHJ-NPRSTVXY]\d[A-Z] ?\d[A-Z]\d\b/gu,
  AUD: /\b(?:NSW|VIC|QLD|TAS|ACT|WA|SA|NT) [2-7]\d{3}(?!\d)/gu,
};
