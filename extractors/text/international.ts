// Word lists that apply to every language: parts of names, postal addresses, labels of files, marks of sums and old names of months.

/** Particles that end a name printed surname first: "Berg, Otto van den". */
export const invertedParticles: ReadonlySet<string> = new Set('van von de den der ten ter'.split(' '));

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

/** Endings that make a longer surname of a shorter one, without diacritics: "Lee" and "Leeson". */
export const surnameEndings: ReadonlySet<string> = new Set(
  (
    'son sson sen ssen ton ston ley ly ey er ers ing ings kin kins ford field wood worth well ham by more land stone ' +
    'man mann berg gaard gard lund holm dal dahl strom gren qvist kvist rup strup stad bach meier meyer stein huis ' +
    'nen la ez es eira inho ini ski sky eau ard ier'
  ).split(' '),
);

/** Academic degrees after a name, as printed but without full stops. */
export const degrees: ReadonlySet<string> = new Set(
  'BA MA BSc MSc BEd MEd BEng MEng MBA EMBA MPA MPH MSW MAS MIM MPhil PhD DPhil EdD LLB LLM Bakk FH MdL MdB MdEP MdA MdR MEP'.split(
    ' ',
  ),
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

/** Signs of money that several currencies share, and the English names of those currencies. */
export const sharedSigns: readonly (readonly [sign: RegExp, currencies: RegExp | null])[] = [
  [/d[oó]ll?ar/iu, /dollar/iu],
  [/pesos/iu, /peso/iu],
  [/\$/u, /dollar|peso|escudo|córdoba/iu],
  [/francs/iu, /franc/iu],
  [/mark|mk\./iu, /mark/iu],
  [/gulden|fl\./iu, /guilder|florin/iu],
  // The thalers have no currency code.
  [/[dt]h?aler|(?<!\p{L})(?:rb?d|spd|thlr)/iu, null],
  [/\p{Sc}/u, null],
];

/** The pattern of the only common currency sign that is written in letters. */
export const crownSign = String.raw`kr\.?`;

/** Countries in which a telephone number is often printed without its area code. */
export const localDialling: ReadonlySet<string> = new Set(['US', 'CA']);

/** Postal addresses that show the currency of a "$". */
export const dollarAddresses: Readonly<Record<string, RegExp>> = {
  USD: /\p{L}{3},? (?:A[KLRZ]|C[AOT]|D[CE]|FL|GA|HI|I[ADLN]|K[SY]|LA|M[ADEINOST]|N[CDEHJMVY]|O[HKR]|PA|RI|S[CD]|T[NX]|UT|V[AT]|W[AIVY])\.?,? {1,2}\d{5}(?!\d)/gu,
  CAD: /\b[ABCEGHJ-NPRSTVXY]\d[A-Z] ?\d[A-Z]\d\b/gu,
  AUD: /\b(?:NSW|VIC|QLD|TAS|ACT|WA|SA|NT) [2-7]\d{3}(?!\d)/gu,
};

/** Latin names of months, which clerks of all languages used. */
export const latinMonths: readonly (readonly [string, number])[] = [
  'januarii januarij januari ianuarii januarius',
  'februarii februarij februari februarius',
  'martii martij marty martius',
  'aprilis aprill',
  'maii maji maij majus',
  'junii junij juny junius',
  'julii julij july julius',
  'augusti augustus',
  'septembris',
  'octobris october',
  'novembris',
  'decembris december',
].flatMap((names, i) => names.split(' ').map((name) => [name, i + 1] as const));

/** September to December were written with the numbers in their names. */
export const numberedMonths: readonly (readonly [string, number])[] = ['7', '8', '9', '10', 'x'].flatMap((number, i) =>
  ['ber', 'br', 'bre', 'bris', 'bro'].map((ending) => [number + ending, 9 + Math.min(i, 3)] as const),
);

/** What a contraction keeps of the last syllable of September to December. */
export const monthEndings: readonly string[] = ['b', 'br', 'ber', 'bre', 'r'];

/** Given names as old minutes shorten them, without the full stop. Those without a vowel need no entry. */
export const shortGivenNames: ReadonlySet<string> = new Set(
  'johs joh alb alfr aug edv vilh vald geo thos chas jas jos benj saml'.split(' '),
);

/** Between a part and its whole: "7 of 9". */
export const partitives: ReadonlySet<string> = new Set([
  'af',
  'av',
  'of',
  'von',
  'der',
  'van',
  'sur',
  'des',
  'de',
  'dos',
]);

/** The two answers of a ballot, as opposed to "for" and "against". */
export const yesOrNo = /(?<!\p{L})(?:jaa?|kyllä|yes|aye|yea|oui|sí|sim|ne[eij]n?|ei|non?|nay|não)(?!\p{L})/u;

/** "Dr. med.", "Dipl.-Kfm. (FH)", "cand.jur.", "M.Sc.", outside brackets and before any remark with a number. */
export const degree =
  /(?<=^|[ ,])(?<!\([^)]{0,80})(?:(?:\p{L}{1,6}\.-?){1,3}\p{L}\p{Ll}{1,9}\.?|\p{L}\p{Ll}{1,4}\.(?!$)|(?<=,[^,]{2,40}, )(?:\p{Lu}{1,2}\.){2,3}$|(?<=\. )\p{L}\p{Ll}{2,4}\.|Dr\.|Prof\.|Mag\.|Ing\.|\p{Lu}\p{Ll}\p{Lu}{1,2})(?: \(\p{L}{2,4}\.?\))?(?=$|,| \D)/gu;

/** Forms of address that the name parser takes for a given name. */
export const pluralAddress = /^(?:Herren|Damen|Frauen|Heren|Dames|Herrerne|Herrar|Herrarna) /u;

/** A title before several surnames: "Messrs", "Mmes". */
export const pluralTitle = /^(?:\p{L}{3,30}(?:[^s]s|en|ne)|Mmes|MM|Sres)\.?$/u;

/** The source of a pattern for a particle before a bare surname. */
export const surnameParticle = '(?:v[ao]n |de[nr]? )';

/** The address of a script that delivers files, as meeting systems name it in every country. */
export const downloadAddress =
  /\b(?:get|show|view)_?(?:file|doc|document)\b|filestream|\bdownload(?:\.\w{3,4})?[?/].{0,80}\d|view\.ashx\?m=f/iu;

/** Programs by which a note names the type of a file, as a pattern: "(Word, 40 KB)". */
export const officePrograms: string = '(?<=\\()(?:word|excel|powerpoint)';

/** Types of files that also begin titles, in lowercase: "ZIP Code Map". */
export const ambiguousFileType: RegExp = /^(?:word|excel|power|zip)/u;

/** The labels of document systems, in lowercase: how they begin, and whole ones such as "dok.nr." and "id". */
export const registerLabels: Readonly<Record<'start' | 'whole', RegExp>> = {
  start: /^do[ck]/u,
  whole: /^(?:do[ck]\p{L}{0,8}[. -]{0,2})?(?:nr|no|id)?\.?$/u,
};

/** What follows a sum in a list to mark it as a credit, in lowercase. */
export const creditSuffix = /^(?:-| ?cr\.?)$/u;

/** "USD 428" is a sum or a Unified School District. These words tell which, whatever the language of the minutes. */
export const schoolDistrict = {
  name: /^USD ?\d{3}$/u,
  leadOfSum: /\b(?:(?:amount|sum|cost|fee|price|total|grant|donation) of|exceed|up to|spend) $/u,
  leadOfName: /\b(?:with|between) $/u,
  topic: /\bschools?\b/u,
} as const;

/** A pattern for the word "number" in a folded label. It may end a compound: "sagsnr.", "Kontonummer". */
export const numberWord = '(?:numbers?|nummer(?:et)?|num[eé]ro|número|n[uú]m|nro?|nos?|n\\.?[°º]|n:o|id|tunnus|#)';
