// What is read, left out and withheld of HTML, Markdown and TEI.
import { describe, expect, it } from 'vitest';
import { readHtml } from '#pipeline/readers/formats/sandboxed/formatted/html/read.ts';
import { readMarkdown } from '#pipeline/readers/formats/sandboxed/formatted/markdown.ts';
import { type FormattedText, paragraphsIn, plainText } from '#pipeline/readers/formats/sandboxed/formatted/model.ts';
import { readTei } from '#pipeline/readers/formats/sandboxed/formatted/tei.ts';
import { decodePlainText, plainTextPages } from '#pipeline/readers/formats/sandboxed/plain-text.ts';
import { tei } from './documents.ts';
import { block, hiding, inline, ruled, showing } from './web-styles.ts';

const sentence = 'The council resolved that the wall of the churchyard be rebuilt before the winter.';
const page = (html: string) => readHtml(`<!doctype html><p>${sentence}</p>${html}`);
const textOf = ({ blocks }: FormattedText) =>
  paragraphsIn(blocks)
    .map((paragraph) => plainText(paragraph).trim())
    .filter(Boolean)
    .join('|');
const markingsOf = ({ sections = [] }: FormattedText) =>
  sections.flatMap(({ markings }) => markings.map(({ text }) => text));
const link = '<link rel=stylesheet href=site.css>';

describe('a word in a web page', () => {
  it.each([
    ...hiding,
    ...[
      'color:#333;background:#000',
      'filter:blur(5px)',
      'mso-hide:all',
      'font-size:5%',
      'mso-highlight:black',
      'background:linear-gradient(#000,#111)',
      'box-shadow:inset 0 0 0 99px #000',
      '-webkit-text-security:disc',
    ].map(inline),
    `${link}<span class=sr-only>WORD</span>`,
    '<sup><i hidden>12</i></sup>',
    '<div><p><a href="#cmnt_ref1">[a]</a>WORD</p><p>WORD</p></div>',
    block('mso-element:comment-list'),
    '<a href=#_msocom_1>[A1]</a><div><a name=_msocom_1></a><p><span><a href=#_msoanchor_1>[A1]</a></span><p>WORD</div>',
    '<span class=comment-start>WORD</span><span class=deletion data-author=A>WORD</span>',
    '<dl><dt id=comment-0>Comment<dd>WORD</dl>',
    '<p style="color:#fff"><mark style="background:#000">WORD</mark>',
    '<h2 class=accordion-header><button disabled></button></h2><p hidden>WORD',
    '<button hidden aria-expanded=false aria-controls=a></button><p id=a hidden>WORD',
    '<button aria-expanded=false aria-controls=a></button><dialog id=a>WORD</dialog>',
    '<input type=password value=WORD><input placeholder=WORD><button>WORD</button>',
  ])('is left out: %s', (html) => {
    expect(textOf(page(html))).toBe(sentence);
    expect(page(html).doubt).toBeUndefined();
  });

  it.each([
    ...showing,
    ruled('@media print{.own{display:none}}'),
    block('background:url(paper.png)'),
    block('color:#fff;background:#222;box-shadow:inset 0 0 0 9999px transparent'),
    '<style>details:not([open]) p{opacity:0}</style><details><p>WORD</details>',
    block('padding-top:80px;margin-top:-80px'),
    `${link}<p class=MsoListParagraphCxSpFirst>WORD`,
    '<img src=logo.png style="position:absolute"><img width=16 style="position:absolute">WORD',
    '<div><img style="position:absolute"><p style="position:absolute">WORD</div>',
    '<p hidden=until-found>WORD',
    '<textarea>WORD</textarea>',
    '<a data-toggle=collapse href=#a></a><p id=a style="display:none">WORD',
    `${link}<p class="col-md-8 mgItemText">WORD`,
    '<style>@import url(https://fonts.googleapis.com/css?family=A);</style><p class=c1>WORD',
  ])('is read: %s', (html) => {
    expect(textOf(page(html))).toBe(`${sentence}|WORD`);
    expect(page(html).doubt).toBeUndefined();
  });

  it.each([
    ...[
      'color:#fff;background:url(a.png)',
      'clip-path:polygon(0 0,1px 0,0 1px)',
      'width:1em;overflow:hidden',
      'transform:rotateY(90deg)',
      'margin-left:-200px',
    ].map(block),
    ruled('@container (width > 1px){.own{display:none}}'),
    ruled('.own:nth-child(1 of span):future{display:none}'),
    '<p style="position:relative">WORD<i style="position:absolute;top:0;width:5em;height:1em;background:#000"></i>',
  ])('is left out as unknown: %s', (html) => {
    expect(textOf(page(html))).toBe(sentence);
    expect(page(html).omitted).toEqual({ unknown: 1 });
  });

  it.each([
    [`${link}<p class=internal>WORD`, 'style sheet that was not saved'],
    ['<style>@import "site.css";</style><p id=memo>WORD', 'style sheet that was not saved'],
    [link + inline('color:var(--paper)'), 'style sheet that was not saved'],
    ['<p id=memo>WORD<script>document.querySelector("#memo").hidden = true</script>', 'script'],
    ['<style>body{height:20px;overflow:hidden}</style><p>WORD', 'clip'],
    ['<p><span style="position:absolute"><img width=90 height=20></span><p>WORD', 'cover'],
    ['<p>WORD<i style="position:absolute;inset:0;background:url(a.png)"></i>', 'cover'],
  ])('is kept for a reviewer: %s', (html, cause) => {
    expect(textOf(page(html))).toContain('WORD');
    expect(page(html).doubt).toContain(cause);
  });
});

describe('a web page', () => {
  it.each([
    ['<input type=checkbox checked>Ann <input type=radio> Bo <font face=Wingdings>þ</font> Cy', '☒ Ann ☐ Bo ☑ Cy'],
    ['<h2><button>1. Wall</button></h2><button class=accordion>2. Lamps</button><p hidden>So', '1. Wall|2. Lamps|So'],
    ['<font face="Wingdings 2, serif">R£</font>', '☑☐'],
    ['<h3 class=accordion-title>A</h3><p hidden>B<h3><a aria-expanded=false>C</a></h3><p hidden>D', 'A|B|C|D'],
    ['<button onclick="toggle()">1. Wall</button><p hidden>So', '1. Wall|So'],
    ['<table><tr><td><ol start=41><li></ol><td>Wall</table>', '41.|Wall'],
    ['<header><h1>Town</h1><ul><li><a href=a>Planning</a></ul></header><main>Minutes</main>', 'Town|Minutes'],
    ['<ol><li>One<li hidden>No<li>Two</ol>', '1. One|2. Two'],
    ['<style>h2{counter-increment:n}h2:before{content:counter(n) "."}</style><h2>A</h2><h2>B</h2>', '1. A|2. B'],
    ['<header>Portal</header><div><main>Minutes</main><div>News</div></div><footer>Updated</footer>', 'Minutes'],
    ['<header><h1>Council</h1></header><div>4 May</div><main>Minutes</main>', 'Council|4 May|Minutes'],
    ['<main>Menu</main><div>The minutes</div>', 'Menu|The minutes'],
  ])('is read as shown: %s', (html, expected) => {
    expect(textOf(readHtml(html))).toBe(expected);
  });

  it.each([
    ['<footer>Town hall<br>Confidential</footer>', ['Town hall', 'Confidential']],
    ['<header>Draft<nav>Closed meetings</nav><a href=a>Private</a><p hidden>Exempt</header>', ['Draft']],
    ['<footer><p>Lørdag: lukket<table><tr><td>Sunday<td>Closed</table></footer>', ['Lørdag:', 'Sunday']],
    ['<footer>Closed session, Tuesday 4 May</footer>', ['Closed session, Tuesday 4 May']],
    ['<p style="position:absolute;font-size:90px;opacity:.04">DRAFT', ['DRAFT']],
    ['<div style="position:fixed;opacity:.04">DRAFT</div>', ['DRAFT']],
    ['<style>@media print{body::after{content:"DRAFT"}}</style>', ['DRAFT']],
    ['<style>@page{@top-center{content:"Fortroligt"}}</style>', ['Fortroligt']],
    ['<!--[if gte vml 1]><v:textpath string="CONFIDENTIAL"/><![endif]-->', ['CONFIDENTIAL']],
  ])('has markings: %s', (html, expected) => {
    expect(markingsOf(readHtml(`<main>${sentence}</main>${html}`))).toEqual(expected);
  });

  it.each([
    ['<meta charset=iso-8859-2>\xA3', 'Ł'],
    ['<meta http-equiv=Content-Type content="text/html; charset=windows-1250">\xA3', 'Ł'],
    ['<?xml version="1.0" encoding="ISO-8859-15"?>\xA4', '€'],
    ['<meta charset=iso-8859-2>\xC3\xB8', 'ø'],
    ['<meta charset=utf-8>\xF8', 'ø'],
    ['<meta charset=unheard-of>\xF8', 'ø'],
  ])('is decoded: %s', (bytes, last) => {
    expect(decodePlainText(Buffer.from(bytes, 'latin1')).at(-1)).toBe(last);
  });
});

describe('Markdown', () => {
  it.each([
    ['A <title> here\n\nMore', 'A <title> here|More'],
    ['<script> is banned\n\n# More', '<script> is banned|More'],
    ['A <style> tag\n\n<style>i{display:none}</style>\n\nMore <i>no</i>', 'A <style> tag|More'],
    ['- [x] Ann\n- [ ] Bo', '☒ Ann|☐ Bo'],
  ])('reads %j', (text, expected) => {
    expect(textOf(readMarkdown(text))).toBe(expected);
  });
});

describe('TEI', () => {
  const declared = '<rendition xml:id="r">display: none</rendition><zone xml:id="z" subtype="blackening"/>';

  it.each([
    ['<blackening>Ann <hi>Holm</hi></blackening>', 'A █████ █████ B'],
    ['<seg type="redacted">Ann</seg>', 'A █████ B'],
    ['<supplied reason="redaction">Ann</supplied>', 'A █████ B'],
    ['<w facs="#z">Ann</w>', 'A █████ B'],
    ['<choice><abbr><blackening>A.</blackening></abbr><expan>Ann</expan></choice>', 'A █████ B'],
    ['<hi rend="bold background(black)">Ann</hi>', 'A █████ B'],
    ['<hi style="color:#fff">Ann</hi><hi rendition="#r">Ann</hi><hi rend="hidden">Ann</hi>', 'A B'],
    ['<delSpan spanTo="#e"/>Ann<anchor xml:id="e"/>', 'A B'],
    ['<hi rend="fontSize:0.0; color(red)">Ann</hi>', 'A Ann B'],
  ])('reads %s', (markup, expected) => {
    expect(textOf(readTei(tei(`<p>A ${markup} B</p>`, declared)))).toBe(expected);
  });

  it('has its running heads as markings', () => {
    expect(markingsOf(readTei(tei('<fw>12<lb/>Fortroligt</fw><p>So</p>')))).toEqual(['12', 'Fortroligt']);
  });
});

it.each([
  ['formatting characters', () => readMarkdown('[*a'.repeat(170_000))],
  ['too complex', () => readHtml(`<style>a{${'&&{'.repeat(60)}</style>`)],
  ['accents', () => plainTextPages(Buffer.from(`a${'\u0301\u0323'.repeat(99)}`))],
])('refuses a text that would take too long: %s', (message, read) => {
  expect(read).toThrow(message);
});
