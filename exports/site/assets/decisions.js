// Filters the page of decisions. The page has the counts, so a year's file is loaded only when its decisions are shown.
const [form, statusLine, list, more, fallback] = ['filters', 'status', 'results', 'more', 'fallback'].map((id) =>
  document.getElementById(id),
);
const { years, pageLength, text } = JSON.parse(form.dataset.decisions);
const loaded = new Map();
/** The current selection: its test, the years that are still to be loaded, and the entries that wait to be shown. */
let selection;

function load(file) {
  const script = Object.assign(document.createElement('script'), { src: file });
  return new Promise((resolve, reject) => {
    script.onload = () => (script.decisions ? resolve(script.decisions) : reject());
    script.onerror = reject;
    document.head.append(script);
  });
}

/** Returns the first of the added entries. */
async function showMore() {
  const own = selection;
  if (own.isLoading) return;
  own.isLoading = true;
  try {
    while (own === selection && own.waiting.length < pageLength && own.files.length > 0) {
      const [file] = own.files;
      if (!loaded.has(file)) loaded.set(file, await load(file));
      own.waiting = own.waiting.concat(loaded.get(file).filter(own.matches));
      own.files.shift();
    }
  } catch {
    own.status = text.decisionsFailed;
    own.files = [];
  }
  own.isLoading = false;
  if (own !== selection) return;
  const shown = list.children.length;
  const entries = own.waiting.splice(0, pageLength).map(([, entry]) => entry);
  list.insertAdjacentHTML('beforeend', entries.join(''));
  statusLine.textContent = own.status;
  more.hidden = own.waiting.length + own.files.length === 0;
  return list.children[shown];
}

function select() {
  const given = [...new FormData(form)].filter(([name, value]) => !['q', 'decided'].includes(name) && value !== '');
  history.replaceState(null, '', given.length > 0 ? `?${new URLSearchParams(given)}` : location.pathname);
  const wanted = given.flatMap(([name, value]) => (name === 'year' ? [] : `${name}=${value}`));
  const matches = ([filters]) => wanted.every((each) => filters.split(' ').includes(each));
  const found = years
    .filter(({ year }) => ['', year].includes(form.elements.year.value))
    .flatMap(({ file, counts }) => counts.filter(matches).map(([, count]) => ({ file, count })));
  const total = found.reduce((sum, { count }) => sum + count, 0);
  const status =
    [text.noDecisions, text.oneResult][total] ?? text.results.replace('{}', total.toLocaleString(text.dateLocale));
  selection = { matches, status, files: [...new Set(found.map(({ file }) => file))], waiting: [] };
  list.replaceChildren();
  statusLine.textContent = '';
  more.hidden = true;
  showMore();
}

for (const [name, value] of new URLSearchParams(location.search))
  if (['organization', 'body', 'year', 'outcome'].includes(name) && form.elements[name])
    form.elements[name].value = value;
form.hidden = false;
fallback.hidden = true;
form.querySelector('.filters').addEventListener('change', select);
more.addEventListener('click', () => showMore().then((first) => first?.querySelector('a').focus()));
select();
