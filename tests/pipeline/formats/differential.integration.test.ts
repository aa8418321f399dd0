// Minutes with random formatting give the same public words as their PDFs from Chromium and LibreOffice.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import * as fc from 'fast-check';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { expect, it, onTestFinished } from 'vitest';
import { minutebook } from '#tests/apps/command.ts';
import { launchBrowser } from '#tests/apps/review/browser.ts';
import { docx, paragraph, run } from './documents.ts';
import { folderWith } from './folder.ts';
import { hiding, ruled, showing } from './web-styles.ts';

const seed = Number(process.env.FUZZ_SEED ?? 1);
const numRuns = Number(process.env.FUZZ_CASES ?? 60);
const execute = promisify(execFile);

const nameOf = (i: number) => `Zor${String(i).replace(/\d/g, (digit) => `${'bdgkmnprsv'[Number(digit)]}a`)}x`;
const filled = (way: string, i: number) => way.replaceAll('WORD', nameOf(i)).replace(/\bown\b/g, `own${i}`);

/** An item for every ten passages. */
function minutes(passages: string[], write: (text: string) => string): string {
  const front = [
    'Westmere Parish Council',
    'Minutes of the meeting held on 9 June 2022',
    'Present: Edwin Marsh, Ann Reed',
  ];
  const items = [...Map.groupBy(passages, (_, i) => Math.floor(i / 10) + 1)].flatMap(([number, own]) => [
    write(`${number}. Allotment ${number}`),
    ...own,
    write('RESOLVED that the rent be raised.'),
  ]);
  return [...front.map(write), ...items].join('\n');
}

async function expectSamePublicWords(folder: string, name: string, ways: string[]): Promise<void> {
  const command = async (...args: string[]) => expect(await minutebook(args, folder)).toMatchObject({ code: 0 });
  const publicWords = async (file: string) => {
    await command('import', file, '--store', `${file}-store`);
    await command('export', '--store', `${file}-store`, '--to', 'ndjson', '--public', '--out', `${file}-out`);
    return new Set(fs.readFileSync(path.join(folder, `${file}-out/records.ndjson`), 'utf8').match(/Zor[a-v]+x/g));
  };
  const [direct, printed] = [await publicWords(name), await publicWords('minutes.pdf')];
  const waysOf = (words: Set<string>) => ways.filter((_, i) => words.has(nameOf(i)));
  expect({ leaked: waysOf(direct.difference(printed)), lost: waysOf(printed.difference(direct)) }).toEqual({
    leaked: [],
    lost: [],
  });
  expect(printed.size / ways.length).toBeGreaterThan(0.1);
  expect(printed.size / ways.length).toBeLessThan(0.9);
}

it('publishes of HTML what Chromium shows', async () => {
  const declaration = fc
    .tuple(
      fc.constantFrom(
        ...['display:none', 'display:inline', 'display:var(--own,inline)', '--own:none', 'opacity:0', 'opacity:1'],
        ...['visibility:hidden', 'visibility:visible', 'font-size:0', 'font-size:16px', 'all:unset'],
        ...['color:#fff', 'color:#000', 'color:inherit', 'background:#000', 'background:#fff'],
      ),
      fc.constantFrom('', '', '!important'),
    )
    .map((parts) => parts.join(''));
  const rule = fc
    .tuple(
      fc.constantFrom('RULE', 'RULE', '@layer own{RULE}', '@media (min-width:9em){RULE}', '@media (width<9em){RULE}'),
      fc.constantFrom('.own', '#own', 'span.own', '.own-outer', '.own-outer>*', ':is(#own,q)', '.own:not([id])'),
      fc.array(declaration, { minLength: 1, maxLength: 2 }),
    )
    .map(([around, selector, all]) => around.replace('RULE', `${selector}{${all.join(';')}}`));
  const cascade = fc
    .tuple(fc.array(rule, { minLength: 2, maxLength: 5 }), fc.oneof(fc.constant(''), declaration))
    .map(([rules, style]) => ruled(rules.join(' '), style));
  const ways = [...hiding, ...showing, ...(await fc.sample(fc.noBias(cascade), { seed, numRuns }))];
  const passages = ways.map(
    (way, i) => `<section>The tenant ${filled(way, i)} has paid for plot ${nameOf(i).slice(3)}.</section>`,
  );
  const html = `<!doctype html><style>section{margin:1em 0;break-inside:avoid}</style>${minutes(passages, (text) => `<p><b>${text}</b></p>`)}`;
  const folder = folderWith({ 'minutes.html': html });
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.emulateMedia({ media: 'screen' });
  await page.setContent(html);
  const margin = { top: '4cm', bottom: '4cm', left: '2cm' };
  await page.pdf({ path: path.join(folder, 'minutes.pdf'), printBackground: true, margin });
  await expectSamePublicWords(folder, 'minutes.html', ways);
});

/** Adds the parts that an office program needs to open the document. */
function packaged(document: Uint8Array, styles: string): Uint8Array {
  const schemas = 'http://schemas.openxmlformats.org';
  const relation = (type: string, target: string) =>
    `<Relationships xmlns="${schemas}/package/2006/relationships"><Relationship Id="a" Type="${schemas}/officeDocument/2006/relationships/${type}" Target="${target}"/></Relationships>`;
  const parts = Object.entries({
    '[Content_Types].xml': `<Types xmlns="${schemas}/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/><Override PartName="/word/document.xml" ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/></Types>`,
    '_rels/.rels': relation('officeDocument', 'word/document.xml'),
    'word/_rels/document.xml.rels': relation('styles', 'styles.xml'),
    'word/styles.xml': `<w:styles xmlns:w="${schemas}/wordprocessingml/2006/main">${styles}</w:styles>`,
  });
  return zipSync({ ...unzipSync(document), ...Object.fromEntries(parts.map(([name, xml]) => [name, strToU8(xml)])) });
}

it('publishes of DOCX what LibreOffice shows', async () => {
  const colour = (value: string) => `<w:color w:val="${value}"/>`;
  const shading = (fill: string) => `<w:shd w:val="clear" w:color="auto" w:fill="${fill}"/>`;
  // Each way of hiding, and what undoes it.
  const pairs = [
    ['<w:vanish/>', '<w:vanish w:val="0"/>'],
    ['<w:strike/>', '<w:strike w:val="0"/>'],
    ['<w:sz w:val="2"/>', '<w:sz w:val="20"/>'],
    [colour('FFFFFF'), colour('000000')],
    [colour('FDFDFD'), shading('000080')],
    [colour('000000') + shading('000000'), colour('FFFFFF')],
    [colour('FF0000') + shading('FF0000'), shading('FFFF00')],
    [colour('FFFFFF'), '<w:highlight w:val="black"/>'],
  ] as const;
  const place = fc.constantFrom('run', 'character', 'paragraph', 'character base', 'paragraph base');
  const styled = fc.tuple(fc.constantFrom(...pairs), place, fc.boolean()).map(([[hides, shows], where, isUndone]) => {
    const at = (here: string) => (where === here ? hides : '');
    const style = (type: string, id: string, content: string) =>
      `<w:style w:type="${type}" w:styleId="${id}"><w:name w:val="${id}"/>${content}</w:style>`;
    const styles = ['paragraph', 'character'].flatMap((type) => [
      style(type, `own-${type}-base`, `<w:rPr>${at(`${type} base`)}</w:rPr>`),
      style(type, `own-${type}`, `<w:basedOn w:val="own-${type}-base"/><w:rPr>${at(type)}</w:rPr>`),
    ]);
    const direct = at('run') || (isUndone ? shows : '');
    const word = run('WORD', `<w:rStyle w:val="own-character"/>${direct}`);
    const body = paragraph(run('The tenant ') + word + run(' has paid.'), '<w:pStyle w:val="own-paragraph"/>');
    return { way: `${where}: ${hides}, run: ${direct}`, styles: styles.join(''), body };
  });
  const shaded = ['000000', 'FFFFFF'].flatMap((ink) => {
    const word = (more = '') => run('The tenant WORD has paid.', colour(ink) + more);
    return [
      paragraph(word('<w:highlight w:val="black"/>')),
      paragraph(word(), shading('000000')),
      `<w:tbl><w:tblGrid><w:gridCol w:w="6000"/></w:tblGrid><w:tr><w:tc><w:tcPr>${shading('000000')}</w:tcPr>${paragraph(word())}</w:tc></w:tr></w:tbl>`,
    ].map((body) => ({ way: body, styles: '', body }));
  });
  const cases = [...shaded, ...(await fc.sample(fc.noBias(styled), { seed, numRuns }))];
  const body = minutes(
    cases.map((each, i) => filled(each.body, i)),
    (text) => paragraph(run(text, '<w:b/>')),
  );
  const folder = folderWith({
    'minutes.docx': packaged(docx(body), cases.map(({ styles }, i) => filled(styles, i)).join('')),
  });
  const profile = `-env:UserInstallation=${pathToFileURL(path.join(folder, 'profile'))}`;
  await execute('soffice', [profile, '--headless', '--convert-to', 'pdf', 'minutes.docx'], { cwd: folder });
  await expectSamePublicWords(
    folder,
    'minutes.docx',
    cases.map(({ way }) => way),
  );
});
