// Runs the search page: merges the shards of the Pagefind index and shows the results as text.
const [form, statusLine, list, more, fallback] = ['search', 'status', 'results', 'more', 'fallback'].map((id) =>
  document.getElementById(id),
);
const text = JSON.parse(form.dataset.text);
const dates = new Intl.DateTimeFormat(text.dateLocale, { dateStyle: 'long', timeZone: 'UTC' });
const pageLength = 20;
const typingPause = 300;

let indexes;
let hits = [];
/** Counts searches, so that a slow one cannot replace the results of a later one. */
let latest = 0;

async function loadIndexes() {
  const shards = await (await fetch('search/shards.json', { cache: 'no-cache' })).json();
  const urlOf = (path) => new URL(`search/${path}`, location.href).href;
  return Promise.all(
    Object.entries(shards).map(async ([language, [first, ...others]]) => {
      // One copy of the module holds one stemmer, so each language imports its own.
      const { createInstance } = await import(urlOf(`pagefind.js?${language}`));
      const options = { baseUrl: '/', metaCacheTag: '1', excerptEllipsis: '…' };
      const index = createInstance({ ...options, basePath: urlOf(`${first}/`), noWorker: true });
      // This rejects if the first shard is missing, where a merge would wait forever.
      await index.preload('');
      await Promise.all(others.map((shard) => index.mergeIndex(urlOf(`${shard}/`), options)));
      return { language, index };
    }),
  );
}

/**
 * In a shard that lacks a word, Pagefind ignores it, or matches the longest word that it starts with: "C" for "council".
 * So each word is also searched alone. A match of that kind is not exact, and stays when the word gets a nonsense ending.
 */
async function strictSearch(index, query, filters) {
  const find = async (term) => (await index.search(term, { filters })).results;
  const matches = async (term) => new Map((await find(term)).map(({ id, words }) => [id, words.join()]));
  let results = await find(query);
  const words = query === null || /^\s*".+"\s*$/.test(query) ? [] : query.replaceAll('"', '').split(/\s+/);
  for (const word of words.filter((word) => /[\p{L}\d]/u.test(word))) {
    if (results.length === 0) break;
    const [alone, exact, shorter] = [await matches(word), await matches(`"${word}"`), await matches(`${word}qxq`)];
    results = results.filter(({ id }) => exact.has(id) || (alone.has(id) && alone.get(id) !== shorter.get(id)));
  }
  return results;
}

function element(name, properties, ...children) {
  const node = Object.assign(document.createElement(name), properties);
  node.append(...children);
  return node;
}

const labelOf = (filter, value) => [...form.elements[filter].options].find((option) => option.value === value)?.text;

function resultOf({ raw_url, meta, excerpt, plain_excerpt, filters }, language) {
  const [, meeting, anchor] = /([0-9a-f]{16})(.*)\.html$/.exec(raw_url);
  const lang = language === 'und' ? '' : language;
  const day = new Date(meta.date);
  const date = Number.isNaN(day.getTime()) ? (meta.date ?? text.undated) : dates.format(day);
  const badges = (filters.outcome ?? []).flatMap((outcome) => {
    const label = labelOf('outcome', outcome);
    return label ? [element('span', { className: `badge ${outcome}` }, label), ' '] : [];
  });
  if (badges.length > 0)
    badges.push(element('span', { className: 'source' }, meta.reviewed ? text.reviewed : text.machineRead));
  // Pagefind escapes the angle brackets of the text, and puts matches in mark elements.
  const titleLength = plain_excerpt.startsWith(meta.title) ? meta.title.split(' ').length : 0;
  const words = excerpt
    .split(' ')
    .slice(titleLength)
    .join(' ')
    .split(/<\/?mark>/)
    .map((part, index) => {
      const plain = part.replaceAll('&lt;', '<').replaceAll('&gt;', '>');
      return index % 2 === 1 ? element('mark', {}, plain) : plain;
    });
  return element(
    'li',
    {},
    element('a', { href: `meetings/${meeting}.html${anchor && `#${anchor}`}`, lang }, meta.title ?? '…'),
    element('small', {}, `${labelOf('body', filters.body[0]) ?? ''} · ${date} `, ...badges),
    element('p', { lang }, ...words),
  );
}

async function showMore() {
  const search = latest;
  const next = hits.splice(0, pageLength);
  const results = await Promise.all(next.map(async ({ hit, language }) => resultOf(await hit.data(), language)));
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
  more.hidden = fallback.hidden = true;
  list.replaceChildren();
  if (given.length === 0) return;
  indexes ??= loadIndexes();
  const found = await Promise.all(
    (await indexes).map(async ({ language, index }) =>
      (await strictSearch(index, q, filters)).map((hit) => ({ hit, language })),
    ),
  );
  if (current !== latest) return;
  hits = found.flat().sort((one, other) => other.hit.score - one.hit.score);
  const count = hits.length;
  await showMore();
  if (current !== latest) return;
  statusLine.textContent =
    [text.noResults, text.oneResult][count] ?? text.results.replace('{}', count.toLocaleString(text.dateLocale));
}

function showFallback() {
  indexes = undefined;
  statusLine.textContent = '';
  fallback.hidden = false;
}

if (location.protocol !== 'file:') {
  let timer;
  const start = (pause) => {
    clearTimeout(timer);
    timer = setTimeout(() => search().catch(showFallback), pause);
  };
  for (const [name, value] of new URLSearchParams(location.search))
    if (['q', 'body', 'year', 'outcome'].includes(name)) form.elements[name].value = value;
  form.hidden = false;
  fallback.hidden = true;
  form.addEventListener('input', () => start(typingPause));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    start(0);
  });
  more.addEventListener('click', () => showMore().then((first) => first?.querySelector('a').focus(), showFallback));
  start(0);
}
