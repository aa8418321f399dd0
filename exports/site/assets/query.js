// Runs a query on one language's index, with the syntax and folding of `minutebook search`. ../search-terms.ts has the terms.

/** Splits a query into groups of alternatives and excluded terms. What is not valid syntax is read as words. */
export function parseQuery(typed, { pieces, ignored, joined, typedToken, limits }) {
  const [wanted, groups, excluded] = [[], [], []];
  const query = typed.replaceAll(new RegExp(ignored, 'gu'), '').normalize('NFC').slice(0, limits.queryCharacters);
  let isAlternative = false;
  for (const [, minus, quoted, bare] of [...query.matchAll(new RegExp(pieces, 'g'))].slice(0, 2 * limits.terms)) {
    const text = quoted ?? bare;
    const terms = [...new Set([text, text.replaceAll(new RegExp(joined, 'gu'), ungrouped)])].map((spelling) => {
      const words = (spelling.match(new RegExp(typedToken, 'gu')) ?? []).map(ungrouped);
      return { words, isPrefix: bare?.endsWith('*'), isPhrase: quoted || words.length > 1 || /\d/.test(words[0]) };
    });
    if (terms[0].words.length === 0) continue;
    const isOperator = !minus && wanted.length > 0 && ['AND', 'OR'].includes(bare);
    if (minus) excluded.push(...terms);
    else if (!isOperator) {
      const piece = bare ?? `"${quoted}"`;
      wanted.push([...(isAlternative ? wanted.pop() : []), ...terms]);
      groups.push(isAlternative ? `${groups.pop()} OR ${piece}` : piece);
    }
    isAlternative = isOperator && bare === 'OR';
  }
  return { wanted, typed: groups, excluded };
}

const ungrouped = (token) => token.replaceAll(/[^\p{L}\p{N}\p{M}]/gu, '');

function fold(word, { letters, digraphs }, { longestWord }) {
  const lower = word.slice(0, longestWord).normalize('NFC').toLowerCase();
  const replaced = Array.from(lower, (letter) => letters[letter] ?? letter).join('');
  const bare = replaced.normalize('NFD').replaceAll(/\p{M}/gu, '');
  return bare.replaceAll(/aa|ae|oe|ue/g, (pair) => digraphs[pair] ?? pair);
}

/** The term's words under each folding, and with long numbers also as groups of digits. */
function spellingsOf({ words }, rules) {
  const grouped = words.map((word) =>
    /^[1-9]\d{3,17}$/.test(word) ? word.replaceAll(/\B(?=(?:\d{3}){1,5}$)/g, ' ') : word,
  );
  const variants = [words, grouped, ...grouped.map((word, at) => words.with(at, word))];
  const spellings = Object.values(rules.foldings).flatMap((folding) =>
    variants.map((variant) => variant.map((word) => fold(word, folding, rules)).join(' ')),
  );
  return [...new Set(spellings)];
}

/** Hits are maps from an entry's id to its Pagefind result. */
const union = (lists) => new Map(lists.flatMap((hits) => [...hits]).sort(([, a], [, b]) => a.score - b.score));
const where = (hits, isWanted) => new Map([...hits].filter(([id, hit]) => isWanted(id, hit)));
const scored = (hits, scoreOf) => new Map([...hits].map(([id, hit]) => [id, { ...hit, score: scoreOf(id, hit) }]));
const both = (one, other) =>
  scored(
    where(one, (id) => other.has(id)),
    (id, { score }) => score + other.get(id).score,
  );

/** Compounds rank after the word itself. */
const compoundWeight = 0.05;

function lookups(index, filters) {
  const known = new Map();
  const find = (term) => {
    if (!known.has(term)) known.set(term, index.search(term, { filters }));
    return known.get(term).then(({ results }) => new Map(results.map((hit) => [hit.id, hit])));
  };
  return {
    /** Pagefind does not rank exact matches, so the scores are those of the plain search. */
    async exact(phrase) {
      const hits = await find(`"${phrase}"`);
      const ranked = hits.size > 0 ? await find(phrase) : hits;
      return scored(hits, (id, { score }) => ranked.get(id)?.score ?? score);
    },
    /**
     * In a shard that lacks a word, Pagefind matches the longest word that it starts with: "C" for "council".
     * A match of that kind is not exact, and stays when the word gets a nonsense ending.
     */
    async prefix(word) {
      const [hits, exact, shorter] = [await find(word), await find(`"${word}"`), await find(`${word}qxq`)];
      return where(hits, (id, { words }) => exact.has(id) || words.join() !== shorter.get(id)?.words.join());
    },
  };
}

/** The letters by which a word is found inside others. */
const coreOf = (word, stem, { limits }) =>
  word.startsWith(stem) && stem.length >= limits.compoundLetters ? stem : word;

/** The words and stems of the forms that the stemmer does not connect with a word. */
function irregularForms(word, { language, stemOf }, { endings, limits }) {
  const forms = [...new Set([word, stemOf(word)])].filter((form) => form.length >= limits.inflectedLetters);
  return (endings[language] ?? [])
    .flatMap(([from, to]) => forms.flatMap((form) => (form.endsWith(from) ? form.slice(0, -from.length) + to : [])))
    .filter((form) => form.length >= limits.inflectedLetters);
}

/** Returns a function that gives the hits of any of some terms, if `isWide` also those in compounds. */
export function termFinder(source, filters, rules) {
  const { index, stemOf } = source;
  const { marks, limits } = rules;
  const { exact, prefix } = lookups(index, filters);
  const find = async (spelling, term, isWide) => {
    if (term.isPrefix) {
      const at = spelling.lastIndexOf(' ') + 1;
      const hits = await prefix(spelling.slice(at));
      return at > 0 ? both(hits, await exact(spelling.slice(0, at - 1))) : hits;
    }
    if (term.isPhrase) return exact(spelling);
    const stem = stemOf(spelling);
    const irregular = irregularForms(spelling, source, rules);
    const forms = [spelling, stem, ...irregular].flatMap((form) => [form, marks.stem + form]).map(exact);
    if (!isWide) return union(await Promise.all(forms));
    const core = coreOf(spelling, stem, rules);
    const compounds = [
      core.length >= limits.compoundRest && prefix(core),
      exact(marks.part + stem),
      core.length >= limits.compoundLetters && prefix(marks.part + core),
      spelling.length >= limits.lastPartLetters && prefix(marks.ending + core),
      ...irregular.map((form) => form.length >= limits.compoundLetters && prefix(marks.part + form)),
    ].map(async (hits) => scored((await hits) || [], (_, { score }) => score * compoundWeight));
    return union(await Promise.all([...forms, ...compounds]));
  };
  return async (terms, isWide) =>
    union(await Promise.all(terms.flatMap((term) => spellingsOf(term, rules).map((one) => find(one, term, isWide)))));
}

/** The hits of a query. An excluded word excludes its inflected forms, but no longer words. */
export async function hitsOf({ wanted, excluded }, any) {
  if (wanted.length === 0) return [];
  const [unwanted, ...groups] = await Promise.all([any(excluded, false), ...wanted.map((terms) => any(terms, true))]);
  return [...where(groups.reduce(both), (id) => !unwanted.has(id)).values()];
}

/** The hits that have some of the words, each with those that it lacks. `shared` has the catalogue's rules for them. */
export async function partialHitsOf(query, any, { source, filters, rules, shared }) {
  const sought = shared.soughtWords(
    query.typed,
    source.language,
    shared.minorWords,
    source.stemOf,
    shared.markedByCapitals,
  );
  if (sought.length === 0 || (query.typed.length === 1 && !sought[0].isShortened)) return [];
  const words = await Promise.all(
    sought.map(async (word) => {
      const terms = word.isShortened ? parseQuery(word.text, rules).wanted.flat() : query.wanted[word.group];
      const hits = await any(terms, true);
      return { ...word, terms, hits, entries: new Set(hits.keys()) };
    }),
  );
  const [unwanted, all] = await Promise.all([any(query.excluded, false), source.index.search(null, { filters })]);
  const ranked = words.filter(({ role }) => role !== 'common');
  const marked = { wanted: ranked.map(({ terms }) => terms) };
  return [...shared.partialMatches(words, all.results.length)]
    .filter(([id]) => !unwanted.has(id))
    .map(([id, factor]) => {
      const own = ranked.flatMap(({ hits }) => hits.get(id) ?? []);
      const score = factor * own.reduce((sum, hit) => sum + hit.score, 0);
      const missing = words.filter(({ hits }) => !hits.has(id)).map(({ text }) => text);
      return { hit: { ...own[0], score }, source, marked, missing };
    });
}

/** The tokens of a text with their offsets, and whether the query matches each. */
export function markedTokens(text, { wanted }, { language, stemOf }, rules) {
  const folding = rules.foldings[language] ?? rules.foldings.und;
  const pattern = new RegExp(rules.spaceGrouping.includes(language) ? rules.typedToken : rules.token, 'gu');
  const tokens = Array.from(text.matchAll(pattern), ({ 0: token, index }) => ({
    word: fold(ungrouped(token), folding, rules),
    start: index,
    end: index + token.length,
  }));
  const joined = Array.from(text.matchAll(new RegExp(rules.joined, 'gu')), ({ 0: printed, index }) => ({
    word: fold(ungrouped(printed), folding, rules),
    parts: tokens.filter(({ start }) => index <= start && start < index + printed.length),
  }));
  for (const term of wanted.flat())
    for (const words of spellingsOf(term, rules).map((spelling) => spelling.split(' '))) {
      const stem = stemOf(words[0]);
      const core = coreOf(words[0], stem, rules);
      const stems = [stem, ...irregularForms(words[0], { language, stemOf }, rules)];
      const matches = (word, at) => {
        if (term.isPrefix && at === words.length - 1) return word.startsWith(words[at]);
        if (term.isPhrase) return word === words[at];
        const isLong = core.length >= rules.limits.compoundRest;
        return (
          word.startsWith(core) ||
          (isLong && word.includes(core)) ||
          stems.includes(word) ||
          stems.includes(stemOf(word))
        );
      };
      for (const { word, parts } of words.length === 1 ? joined : [])
        if (matches(word, 0) && !parts.some((part) => matches(part.word, 0)))
          for (const part of parts) part.isMatch = true;
      for (const from of tokens.keys()) {
        const run = tokens.slice(from, from + words.length);
        if (run.length === words.length && run.every(({ word }, at) => matches(word, at)))
          for (const token of run) token.isMatch = true;
      }
    }
  return tokens;
}
