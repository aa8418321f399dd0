// Runs the search page: merges the shards of the Pagefind index and shows the results as text.
const [form, statusLine, list, more, fallback] = ['search', 'status', 'results', 'more', 'fallback'].map((id) =>
  document.getElementById(id),
);
const [nearest, partialList] = ['nearest', 'partial'].map((id) => document.getElementById(id));
const text = JSON.parse(form.dataset.text);
const rules = JSON.parse(form.dataset.rules);
const dates = new Intl.DateTimeFormat(text.dateLocale, { dateStyle: 'long', timeZone: 'UTC' });
const pageLength = 20;
const typingPause = 300;

let indexes;
let hits = [];
/** The module that runs a query, and the one with the rules for partial matches. */
let engine, shared;
/** Counts searches, so that a slow one cannot replace the results of a later one. */
let latest = 0;
/** Rejects once a file of the index has failed to load. */
let failure;

/** Pagefind takes a missing or damaged file for one without matches, or waits for it forever, so its requests are checked. */
const plainFetch = window.fetch;
window.fetch = async (url, options) => {
  const { reject } = failure;
  try {
    const response = await plainFetch(url, options);
    if (!response.ok) throw new Error(`${response.status} for ${url}`);
    if (String(url).includes('.json')) return Response.json(await response.json());
    const bytes = await response.blob();
    // Some hosts send the files as compressed responses, which the browser has unpacked.
    if ((await bytes.slice(0, 8).text()) === 'pagefind') return new Response(bytes);
    return new Response(await new Response(bytes.stream().pipeThrough(new DecompressionStream('gzip'))).blob());
  } catch (error) {
    reject(error);
    throw error;
  }
};

/** Browsers remember a failed import, so each attempt has its own address. */
let failures = 0;
const urlOf = (path) => new URL(path, location.href).href;
const load = (path) => import(urlOf(`${path}?${failures}`));

async function loadIndexes() {
  const shards = await (await fetch('search/shards.json', { cache: 'no-cache' })).json();
  [engine, shared] = await Promise.all([load('assets/query.js'), load('assets/partial.js')]);
  const loaded = [];
  for (const [language, [first, ...others]] of Object.entries(shards)) {
    const [{ createInstance }, { stemmer }] = await Promise.all([
      load('search/pagefind.js'),
      load(`search/stemmer-${language}.js`),
    ]);
    const options = { baseUrl: '/', metaCacheTag: '1' };
    const index = createInstance({ ...options, basePath: urlOf(`search/${first}/`), noWorker: true });
    await index.preload('');
    await Promise.all(others.map((shard) => index.mergeIndex(urlOf(`search/${shard}/`), options)));
    loaded.push({ language, index, stemOf: (word) => (/\p{N}/u.test(word) ? word : stemmer(word)) });
  }
  return loaded;
}

function element(name, properties, ...children) {
  const node = Object.assign(document.createElement(name), properties);
  node.append(...children);
  return node;
}

const labelOf = (filter, value) => [...form.elements[filter].options].find((option) => option.value === value)?.text;

/** The words around the first match, with the matches in mark elements. */
function excerptOf(content, marked, source) {
  const tokens = engine.markedTokens(content, marked, source, rules);
  const { snippetBefore, snippetWords } = rules.limits;
  const first = Math.max(0, tokens.findIndex(({ isMatch }) => isMatch) - snippetBefore);
  const rest = tokens[first + snippetWords];
  let from = first > 0 ? tokens[first].start : 0;
  const parts = [first > 0 ? '… ' : ''];
  for (const { start, end } of tokens.slice(first, first + snippetWords).filter(({ isMatch }) => isMatch)) {
    parts.push(content.slice(from, start), element('mark', {}, content.slice(start, end)));
    from = end;
  }
  return [...parts, content.slice(from, rest?.start), rest ? '…' : ''];
}

function factsOf({ about, facts }) {
  const parts = facts.map(([label, value]) => element('span', {}, element('strong', {}, `${label}:`), ` ${value}`));
  return element('p', { className: 'result-facts' }, about && element('small', {}, about), ...parts);
}

const missingOf = (words) =>
  element(
    'p',
    { className: 'result-missing' },
    words.length > 0 ? `${text.lacks}: ${words.join(', ')}` : text.lacksMinor,
  );

/** `marked` has the words to highlight, and `missing` those that a partial match lacks. */
function resultOf({ raw_url, meta, content, filters }, { source, marked, missing }) {
  const [, meeting, anchor] = /([0-9a-f]{16})(.*)\.html$/.exec(raw_url);
  const lang = source.language === 'und' ? '' : source.language;
  const day = new Date(meta.date ?? NaN);
  const date = Number.isNaN(day.getTime()) ? (meta.date ?? text.undated) : dates.format(day);
  const badges = (filters.badge ?? []).flatMap((outcome) => {
    const label = outcome !== 'unknown' && labelOf('outcome', outcome);
    return label ? [element('span', { className: `badge ${outcome}` }, label), ' '] : [];
  });
  const lines = JSON.parse(meta.lines ?? '[]');
  if (badges.length + lines.length > 0)
    badges.push(element('span', { className: 'source' }, meta.reviewed ? text.reviewed : text.machineRead));
  return element(
    'li',
    {},
    element('a', { href: `meetings/${meeting}.html${anchor && `#${anchor}`}`, lang }, meta.title || '…'),
    element(
      'small',
      {},
      `${filters.body.flatMap((key) => labelOf('body', key) ?? []).join(', ')} · ${date} `,
      ...badges,
    ),
    element('p', { lang }, ...excerptOf(content, marked, source)),
    ...lines.map(factsOf),
    ...(missing ? [missingOf(missing)] : []),
  );
}

const resultsOf = (found) => Promise.all(found.map(async (each) => resultOf(await each.hit.data(), each)));
const byScore = (one, other) => other.hit.score - one.hit.score;

/** The best partial matches, which fill the first page. */
async function nearestResults(query, finders, filters, complete) {
  if (complete.length >= rules.limits.fewHits) return [];
  const found = await Promise.all(
    finders.map(({ source, any }) => engine.partialHitsOf(query, any, { source, filters, rules, shared })),
  );
  const listed = new Set(complete.map(({ hit }) => hit.id));
  const further = found.flat().filter(({ hit }) => !listed.has(hit.id));
  return resultsOf(further.sort(byScore).slice(0, pageLength - complete.length));
}

async function showMore() {
  const search = latest;
  const results = await resultsOf(hits.splice(0, pageLength));
  if (search !== latest) return;
  list.append(...results);
  more.hidden = hits.length === 0;
  return results[0];
}

async function search() {
  const current = ++latest;
  const given = [...new FormData(form)].filter(([, value]) => value.trim() !== '');
  history.replaceState(null, '', given.length > 0 ? `?${new URLSearchParams(given)}` : location.pathname);
  const { q = null, ...filters } = Object.fromEntries(given);
  statusLine.textContent = given.length > 0 ? text.searching : '';
  more.hidden = fallback.hidden = nearest.hidden = true;
  list.replaceChildren();
  partialList.replaceChildren();
  if (given.length === 0) return;
  if (indexes === undefined) {
    failure = Promise.withResolvers();
    indexes = loadIndexes();
  }
  const checked = (promise) => Promise.race([failure.promise, promise]);
  const sources = await checked(indexes);
  const query = engine.parseQuery(q ?? '', rules);
  const finders = sources.map((source) => ({ source, any: engine.termFinder(source, filters, rules) }));
  const find = async ({ source, any }) => {
    const own =
      q === null
        ? (await source.index.search(null, { filters: { ...filters, listed: '1' } })).results
        : await engine.hitsOf(query, any);
    return own.map((hit) => ({ hit, source, marked: query }));
  };
  const found = (await checked(Promise.all(finders.map(find)))).flat().sort(byScore);
  const partial = await checked(nearestResults(query, finders, filters, found));
  if (current !== latest) return;
  const count = found.length;
  hits = found;
  await showMore();
  if (current !== latest) return;
  partialList.append(...partial);
  nearest.hidden = partial.length === 0;
  statusLine.textContent =
    [nearest.hidden ? text.noResults : text.noneComplete, text.oneResult][count] ??
    text.results.replace('{}', count.toLocaleString(text.dateLocale));
}

function showFailure() {
  indexes = undefined;
  latest++;
  failures++;
  statusLine.textContent = text.searchFailed;
  more.hidden = true;
  fallback.hidden = false;
}

if (location.protocol !== 'file:') {
  let timer;
  const start = (pause) => {
    clearTimeout(timer);
    timer = setTimeout(() => search().catch(showFailure), pause);
  };
  for (const [name, value] of new URLSearchParams(location.search))
    if (['q', 'organization', 'body', 'year', 'outcome'].includes(name) && form.elements[name])
      form.elements[name].value = value;
  form.elements.decided.checked = new URLSearchParams(location.search).has('decided');
  fallback.querySelector('.lead').remove();
  form.hidden = false;
  fallback.hidden = true;
  form.addEventListener('input', () => start(typingPause));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    start(0);
  });
  more.addEventListener('click', () => showMore().then((first) => first?.querySelector('a').focus(), showFailure));
  start(0);
}
